package onsite.app.exercises.coding;

import static onsite.app.Ran.assertRefused;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.Map;
import java.util.stream.Stream;
import onsite.app.Ran;
import onsite.app.TestContent;
import onsite.app.platform.text.JudgementJson;
import onsite.catalog.Diagnostic;
import onsite.catalog.ProblemCatalog;
import onsite.catalog.ProblemReferenceCheck;
import onsite.exercise.Judgement;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Numbers and follow-ups in the terminal, on copies of Two Sum.
@Tag("slow")
class KnownTaskTest {
    private static final String KNOWN = """
                static void known(int[] nums, int target) {
                    require(target != 0, "What if the target is 0?");
                }
            """;
    private static final String SOLUTION = """
            class Solution:
                def two_sum(self, nums, target):
                    seen = {}
                    for i, n in enumerate(nums):
                        if target and target - n in seen:
                            return [seen[target - n], i]
                        seen[n] = i
                    return []
            """;

    @TempDir
    private static Path home;

    @TempDir
    private static Path content;

    @TempDir
    private Path directory;

    @BeforeAll
    static void writeContent() throws IOException {
        Path tests = copy(content, "two-sum", "aliases: [LeetCode 1]").resolve("Tests.java");
        String valid = "    static void valid(";
        Files.writeString(tests, Files.readString(tests).replace(valid, KNOWN + valid));
        copy(content, "a-variant", "similarTo: [LeetCode 1, LeetCode 167]\nfollowUpTo: two-sum");
    }

    private static Path copy(Path root, String slug, String names) throws IOException {
        Path from = TestContent.ALL.resolve("problems/two-sum");
        Path to = Files.createDirectories(root.resolve("problems")).resolve(slug);
        try (Stream<Path> files = Files.walk(from)) {
            for (Path file : files.toList()) {
                Files.copy(file, to.resolve(from.relativize(file)));
            }
        }
        Path yaml = to.resolve("problem.yaml");
        Files.writeString(yaml, Files.readString(yaml).replaceFirst("aliases: .*", names));
        return to;
    }

    private static Ran run(String... words) {
        return Ran.of(Map.of("ONSITE_HOME", home.toString()), home, content, Clock.systemUTC(), _ -> 0, words);
    }

    private Path solution(String name) throws IOException {
        Path file = directory.resolve(name);
        Files.createDirectories(file.getParent());
        return Files.writeString(file, SOLUTION);
    }

    @Test
    void numberedFileIsAcceptedWithItsFollowUp() throws IOException {
        Ran ran = run("judge", "--no-explain", solution("1.two-sum.py").toString());

        assertThat(ran.out())
                .startsWith("✓ Accepted")
                .contains("Follow-up: What if the target is 0?", "target = 0", "Actual    []");
        assertThat(ran.exit()).isZero();
    }

    @Test
    void numberedFolderIsJudgedAndItsJsonReadsBack() throws IOException {
        Path folder = solution("0001-two-sum/2.py").resolveSibling("");
        Files.writeString(folder.resolve("README.md"), "Notes");

        Judgement read = JudgementJson.read(
                run("judge", "--no-explain", "--json", folder.toString()).out());

        assertThat(read.exercise().shortText()).isEqualTo("two-sum");
        assertThat(read.followUp().map(Judgement.FollowUp::question)).contains("What if the target is 0?");
    }

    @Test
    void fileIsNeverJudgedAsAProblemThatOnlyResemblesItsTask() throws IOException {
        assertRefused(
                run("judge", solution("167.two-sum-ii.py").toString()),
                "Onsite doesn't have LeetCode 167. A similar problem is a-variant.");
    }

    @Test
    void searchFindsTheKnownTaskFirstAndThenSimilarOnes() {
        assertThat(run("problems", "leetcode", "1").out()).containsSubsequence("two-sum", "a-variant");
        assertThat(run("problems", "leetcode", "167").out())
                .contains("a-variant")
                .doesNotContain("two-sum");
    }

    @Test
    void numberOnTwoProblemsAndFollowUpToNothingAreMistakes() throws IOException {
        copy(directory, "first", "aliases: [LeetCode 1]");
        copy(directory, "second", "aliases: [LeetCode 1]\nfollowUpTo: third");

        assertThat(ProblemReferenceCheck.mistakes(ProblemCatalog.read(directory)))
                .extracting(Diagnostic::message)
                .containsExactlyInAnyOrder(
                        "LeetCode 1 is also an alias of first: move one to similarTo",
                        "followUpTo must name another problem, not third");
    }
}
