package onsite.app.leetcode;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;
import onsite.app.TestContent;
import onsite.app.practice.FilteredProblemList;
import onsite.app.store.CustomExercise;
import onsite.catalog.ProblemCatalog;
import onsite.exercise.Difficulty;
import onsite.exercise.ExerciseId;
import onsite.exercise.Problem;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SolveParserTest {
    private static final ZonedDateTime NOW = ZonedDateTime.parse("2026-06-01T09:00:00Z");
    private static final ProblemCatalog CATALOG = ProblemCatalog.read(TestContent.FEW);

    private final SolveParser parser = new SolveParser(CATALOG, _ -> true, NOW);

    @TempDir
    private Path folder;

    private List<String> solves() {
        return parser.solves.stream()
                .map(solve ->
                        solve.task().name() + solve.day().map(day -> " @" + day).orElse(""))
                .toList();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        1-two-sum/2024-03-05 14.30.00 - Accepted - runtime 5 ms - memory 1 MB.py | Two Sum @2024-03-05
        1-two-sum/2024-03-05 14.30.00 - Wrong Answer - runtime NA - memory NA.py |
        1-two-sum/2031-03-05 14.30.00 - Accepted.py                              | Two Sum
        two-sum/two-sum.java                                                     | Two Sum
        LeetCode/Easy/0001-two-sum/0001-two-sum-03-05-2024-14-30-00.cpp          | Two Sum @2024-03-05
        problems/two_sum/solution.rs                                             | Two Sum
        0001-two-sum/2.py                                                        | Two Sum
        editor/en/[1]Two Sum.java                                                | Two Sum
        editor/en/TwoSum.java                                                    | Two Sum
        01-arrays/0001-hashing.ts                                                | Two Sum
        1.两数之和.py                                                             | Two Sum
        0739-some-other-problem/solution.py                                      | Some other problem
        0146-3-0001-two-sum/solution.py                                          | Two Sum
        0999-two-sum/solution.py                                                 | Two Sum
        0007-reverse-integer/solution.py                                         | 7. Reverse integer
        2-keys-keyboard/2-keys-keyboard.py                                       |
        01-arrays/helper.py                                                      |
        src/dp.py                                                                |
        """)
    void aPathNamesItsProblemOrNone(String path, @Nullable String expected) {
        parser.addFiles(Map.of(path, "code"), Map.of());

        assertThat(solves())
                .containsExactlyElementsOf(Stream.ofNullable(expected).toList());
    }

    @Test
    void pluginsSubmitOnlyTheirRegionAndStatementsGiveTheDifficulty() {
        parser.addFiles(
                Map.of(
                        "a.py",
                                "# @lc app=leetcode id=1 lang=python3\n# @lc code=start\ninside\n# @lc code=end\nmain()",
                        "stone-game/stone-game.py", "code",
                        "stone-game/README.md", "<h2>877. Stone Game</h2><h3>Hard</h3>"),
                Map.of());

        assertThat(parser.solves.getFirst().code().orElseThrow().files()).containsValue("\n\ninside\n\n\n");
        assertThat(parser.solves.getLast().difficulty()).isEqualTo(Difficulty.HARD);
        assertThat(parser.solves.getLast().task().link()).isEqualTo("https://leetcode.com/problems/stone-game/");
    }

    @Test
    void aListGoesOnAfterJunk() {
        """
        #1, 7 - 8
        my notes

        2. Two Sum\t55.1%\tEasy\tMar 5, 2024
        - [x] https://leetcode.com/problems/two-sum/description/ (2024-03-06)
        1 2031-01-01
        2 things to do
        """.lines().forEach(parser::addLine);

        assertThat(solves())
                .containsExactly("Two Sum", "LeetCode 7", "LeetCode 8", "Two Sum @2024-03-05", "Two Sum @2024-03-06");
        assertThat(parser.skipped)
                .containsExactly("my notes", "1 2031-01-01: Use a date between 2010 and today.", "2 things to do");
        assertThatThrownBy(() -> parser.addLine("1-9999 1-9999")).hasMessageContaining("Check its ranges");
    }

    @Test
    void everySpellingOfAProblemFindsItAndItsDate() {
        var random = new Random(1);
        for (Problem problem : CATALOG.problems().values()) {
            FilteredProblemList.leetCodeNumber(problem.aliases()).ifPresent(number -> {
                LocalDate day = NOW.toLocalDate().minusDays(random.nextInt(3000));
                String padded = "0".repeat(random.nextInt(3)) + number;
                parser.solves.clear();
                parser.addLine(padded + List.of(" ", "\t", ", ", " - ").get(random.nextInt(4)) + day);
                parser.addLine(day + " " + number + ". " + problem.name());
                parser.addFiles(
                        Map.of(padded + "." + problem.slug() + ".go", "code"),
                        Map.of(padded + "." + problem.slug() + ".go", day.toString()));

                assertThat(solves()).hasSize(3).containsOnly(problem.name() + " @" + day);
            });
        }
    }

    @Test
    void anyTextGivesValidExercisesAndNoFutureDates() {
        List<String> parts = List.of(
                "1",
                "07",
                "999",
                "-",
                "_",
                ".",
                "/",
                " ",
                "[",
                "]",
                "two-sum",
                "solution",
                "😀",
                "2024-02-30",
                "2031-01-01",
                "2020-01-01",
                "x".repeat(150),
                "\u001b",
                "\uFEFF",
                "leetcode.com/problems/");
        var random = new Random(2);
        for (int i = 0; i < 3000; i++) {
            String text = String.join(
                    "",
                    random.ints(1 + random.nextInt(6), 0, parts.size())
                            .mapToObj(parts::get)
                            .toList());
            parser.solves.clear();
            parser.addLine(text);
            parser.addFiles(Map.of(text + ".py", parts.get(random.nextInt(parts.size()))), Map.of());
            for (var solve : parser.solves) {
                var task = solve.task();
                assertThat(solve.day().orElse(LocalDate.MIN)).as(text).isBeforeOrEqualTo(NOW.toLocalDate());
                if (task.id().is(ExerciseId.OWN)) {
                    var _ = new CustomExercise(
                            task.id().slug().text(),
                            task.name(),
                            task.link(),
                            "",
                            solve.difficulty(),
                            1,
                            NOW.toInstant());
                }
            }
        }
    }

    @Test
    void datesComeFromSmallCommitsAndTheRepositoryRunsNothing() throws Exception {
        git("init");
        Files.writeString(folder.resolve("1.two-sum.py"), "code");
        git("add", ".");
        git("commit", "-m", "One", "--date", "2024-03-05T12:00:00Z");
        for (int number = 3000; number < 3030; number++) {
            Files.writeString(folder.resolve(number + ".py"), "code");
        }
        git("add", ".");
        git("commit", "-m", "Many", "--date", "2025-03-05T12:00:00Z");
        for (String key : List.of("core.fsmonitor", "core.pager", "diff.external", "gpg.program")) {
            git("config", key, "touch ran;");
        }
        git("config", "log.showSignature", "true");
        Files.createSymbolicLink(folder.resolve("loop"), folder);
        Files.writeString(Files.createDirectory(folder.resolve("node_modules")).resolve("2.js"), "code");
        Files.write(folder.resolve("20.py"), new byte[] {1, 0, 0, 2});

        SolutionFolderReader.read(folder, parser);

        assertThat(solves()).hasSize(31).startsWith("Two Sum @2024-03-05", "LeetCode 3000");
        assertThat(folder.resolve("ran")).doesNotExist();
    }

    private void git(String... words) throws Exception {
        List<String> command = new ArrayList<>(
                List.of("git", "-c", "user.name=A", "-c", "user.email=a@example.org", "-c", "commit.gpgSign=false"));
        command.addAll(List.of(words));
        assertThat(new ProcessBuilder(command)
                        .directory(folder.toFile())
                        .start()
                        .waitFor())
                .isZero();
    }
}
