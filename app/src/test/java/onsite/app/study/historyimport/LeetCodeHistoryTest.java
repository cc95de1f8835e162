package onsite.app.study.historyimport;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.Map;
import java.util.Set;
import onsite.app.ApiClient;
import onsite.app.Ran;
import onsite.app.Server;
import onsite.app.TestContent;
import onsite.app.TestContext;
import onsite.app.TestGroup;
import onsite.app.platform.command.CommandContext;
import onsite.app.platform.practice.PracticeHistory;
import onsite.app.platform.practice.PracticeSnapshot;
import onsite.app.platform.store.Store;
import onsite.app.study.importpreview.ImportAnswers;
import onsite.coach.memory.Rating;
import onsite.exercise.ExerciseId;
import org.jsoup.Jsoup;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Imports a LeetCode history with the command and with the page.
@Tag("slow")
@Timeout(300)
class LeetCodeHistoryTest {
    private static final String PAGE = "/import/leetcode";
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final ExerciseId TWO_SUM = ExerciseId.of("problem:two-sum");
    private static final ExerciseId STAIRS = ExerciseId.of("problem:climbing-stairs");
    private static final Map<String, String> FILES = Map.of(
            "1-two-sum/2024-03-01 10.00.00 - Accepted.py", "older",
            "1-two-sum/2024-03-05 10.00.00 - Accepted.py", ApiClient.SOLUTION,
            "1-two-sum/2024-03-09 10.00.00 - Wrong Answer.py", "wrong",
            "70-climbing-stairs/2024-04-01 10.00.00 - Accepted.py",
                    "class Solution:\n    def climbStairs(self, n): return 0",
            "200-number-of-islands/solution.rs", "impl Solution {}",
            "7-reverse-integer/solution.py", "code");

    @TempDir
    private Path directory;

    private Ran run(String home, String... words) {
        Map<String, String> environment =
                Map.of("ONSITE_HOME", directory.resolve(home).toString());
        return Ran.of(environment, directory, TestContent.FEW, Clock.systemUTC(), _ -> 0, words);
    }

    private void assertImported(String home) {
        CommandContext context = TestContext.of(directory.resolve(home), System.err);
        try (Store store = context.openStore()) {
            PracticeHistory practice = context.practice(context.loadContent(), store.journal());
            PracticeSnapshot known = practice.now();

            assertThat(known.imported()).hasSize(4);
            assertThat(known.of(TWO_SUM).orElseThrow()).satisfies(solved -> {
                assertThat(solved.rating()).isEqualTo(Rating.GOOD);
                assertThat(solved.day()).isEqualTo(LocalDate.of(2024, 3, 5));
                assertThat(solved.times()).isOne();
                assertThat(solved.last().reason()).contains("another site");
            });
            assertThat(known.failed()).containsOnlyKeys(STAIRS);
            assertThat(known.days().values()).noneMatch(day -> day.isActive() || day.minutes() > 0);
            assertThat(known.verdicts()).isEmpty();
            assertThat(practice.mastery(practice.withoutSelfGrades(known), context.now())
                            .values())
                    .allMatch(topic -> topic.practiced() == 0);
            assertThat(practice.exercises().all(ExerciseId.OWN))
                    .singleElement()
                    .satisfies(
                            own -> assertThat(own.link()).contains("https://leetcode.com/problems/reverse-integer/"));
        }
    }

    @Test
    void theCommandPreviewsThenImportsOnceAndAnExportKeepsIt() throws Exception {
        Path folder = Files.createDirectory(directory.resolve("solved"));
        Ran.assertRefused(run("a", "import", folder.toString()), "found no solved LeetCode problems");
        for (var file : FILES.entrySet()) {
            Files.createDirectories(folder.resolve(file.getKey()).getParent());
            Files.writeString(folder.resolve(file.getKey()), file.getValue());
        }
        Ran.assertRefused(run("a", "import", folder.toString(), "--date", "2099-01-01"), "Use a date");

        assertThat(run("a", "import", folder.toString()).out())
                .contains(
                        "Found 4 problems.",
                        "Two Sum",
                        "solution for 2 problems",
                        "no date for 2 problems",
                        "add --yes");
        String[] plan = {"plan", "--weeks", "8", "--hours", "3", "--json"};
        assertThat(run("a", plan).out()).contains("Two Sum");
        assertThat(run("a", "import", folder.toString(), "--yes").out()).contains("Climbing Stairs: Wrong Answer");
        assertThat(run("a", plan).out()).doesNotContain("Two Sum").contains("Climbing Stairs");
        assertImported("a");

        String export = directory.resolve("export.json").toString();
        run("a", "export", export);
        run("b", "import", export);
        assertThat(run("b", "import", folder.toString(), "--yes").out()).contains("Nothing is new.");
        assertImported("b");

        Path list = Files.writeString(directory.resolve("list.txt"), "1\t2024-03-05\n20\t2024-03-06\nnotes\n");
        assertThat(run("b", "import", list.toString(), "--yes").out())
                .contains("already knows about 1 problem", "your word for 1 problem", "notes");
    }

    @Test
    void aSolutionThatPrintsALotIsJudgedByItsAnswers() throws Exception {
        Path folder = Files.createDirectory(directory.resolve("solved"));
        String prints = "print('x' * 2_000_000)\n";
        Files.writeString(folder.resolve("TwoSum.py"), prints + ApiClient.SOLUTION);
        Files.writeString(
                folder.resolve("ClimbingStairs.py"),
                prints + "class Solution:\n    def climbStairs(self, n): return 0");
        assertThat(run("a", "import", folder.toString(), "--yes").out())
                .contains("Climbing Stairs: Wrong Answer")
                .doesNotContain("Two Sum:");
    }

    @Test
    void codeThatNeedsItsAuthorsFilesIsSolvedButNotJudgedAndAnUndoRetractsSolutions() throws Exception {
        Path folder = Files.createDirectory(directory.resolve("solved"));
        Files.writeString(folder.resolve("TwoSum.py"), ApiClient.SOLUTION);
        Files.writeString(
                folder.resolve("ClimbingStairs.py"),
                "class Solution:\n    def climbStairs(self, n): return my_fibonacci(n)");
        assertThat(run("a", "import", folder.toString(), "--yes").out())
                .contains("Climbing Stairs: solved, not judged");

        CommandContext context = TestContext.of(directory.resolve("a"), System.err);
        try (Store store = context.openStore()) {
            PracticeHistory practice = context.practice(context.loadContent(), store.journal());
            assertThat(practice.now().exercises()).containsOnlyKeys(TWO_SUM, STAIRS);
            assertThat(practice.now().failed()).isEmpty();
            assertThat(store.journal().history().standings()).hasSize(2);

            store.journal().imports().undo(store.journal().imports().current().getFirst(), context.now());

            assertThat(practice.now().exercises()).isEmpty();
            assertThat(store.journal().history().standings()).isEmpty();
        }
        assertThat(run("a", "import", folder.toString()).out()).contains("solution for 2 problems");
    }

    @Test
    @Tag("long")
    void aSolutionFromNeetCodeIsJudgedUnderItsOwnMethodName() throws Exception {
        Path folder =
                Files.createDirectories(directory.resolve("solved/Data Structures & Algorithms/duplicate-integer"));
        Files.writeString(
                folder.resolve("submission-0.py"),
                "class Solution:\n    def hasDuplicate(self, nums): return len(set(nums)) < len(nums)");
        Map<String, String> environment =
                Map.of("ONSITE_HOME", directory.resolve("a").toString());

        Ran ran = Ran.of(
                environment,
                directory,
                Path.of("../content"),
                Clock.systemUTC(),
                _ -> 0,
                "import",
                directory.resolve("solved").toString(),
                "--yes");

        assertThat(ran.out()).contains("Contains Duplicate").doesNotContain("not judged");
        assertThat(JSON.readTree(run("a", "export", "-").out()).findValuesAsText("verdict"))
                .containsOnly("AC");
    }

    @Test
    void aServerFinishesAnImportThatNobodyJudged() throws Exception {
        var context = TestContext.of(directory.resolve("a"), System.err);
        try (Store store = context.openStore()) {
            var content = context.loadContent();
            new HistoryReader(content, _ -> true, context.now().atZone(ZoneId.systemDefault()))
                    .prepare(
                            "",
                            new SolutionFolder(FILES, Set.of(), Map.of()),
                            "",
                            new ImportAnswers(Map.of()),
                            store.journal(),
                            context.practice(content, store.journal()).now())
                    .add(context.now());
        }
        try (Server server = Server.start(context, 0)) {
            var api = new ApiClient(server.address());
            while (isJudging(api.get(PAGE).body())) {
                Thread.sleep(50);
            }
        }
        assertImported("a");
    }

    @Test
    void thePageJudgesAnUploadInTheBackground() throws Exception {
        var context = TestContext.of(directory.resolve("a"), System.err);
        try (Server server = Server.start(context, 0)) {
            upload(new ApiClient(server.address()));
        }
        assertImported("a");
    }

    @Test
    void aGroupTakesUploadsButNoPath() throws Exception {
        try (TestGroup group = TestGroup.start(directory)) {
            ApiClient api = group.signedIn("Ines");
            String path = JSON.writeValueAsString(Map.of("path", directory.toString()));

            assertThat(api.post(PAGE, path).body()).contains("Upload the folder instead.");
            upload(api);
            assertThat(group.signedIn("Olga").get(PAGE).body()).doesNotContain("Climbing Stairs");
            String id = Jsoup.parse(api.get(PAGE).body())
                    .expectFirst("button[name=id]")
                    .val();
            assertThat(api.form("/import/undo", Map.of("id", id)).body())
                    .contains("Undid the import of 4 problems.")
                    .doesNotContain("Climbing Stairs");
        }
    }

    private static boolean isJudging(String page) {
        return !Jsoup.parse(page).select("#judging").isEmpty();
    }

    private static void upload(ApiClient api) throws Exception {
        assertThat(api.post(PAGE, "{\"list\": \"notes\"}").statusCode()).isEqualTo(422);
        assertThat(api.post(PAGE, JSON.writeValueAsString(Map.of("files", FILES)))
                        .body())
                .contains("Import 4 problems");
        String page = api.post(PAGE, JSON.writeValueAsString(Map.of("files", FILES, "confirmed", true)))
                .body();
        assertThat(page).contains("Imported.");
        while (isJudging(page)) {
            Thread.sleep(50);
            page = api.get(PAGE).body();
        }
        assertThat(page).contains("Climbing Stairs: Wrong Answer");
    }
}
