package onsite.judge;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import onsite.catalog.PackageReadResult;
import onsite.catalog.ProblemPackage;
import onsite.exercise.Judgement;
import onsite.exercise.Judgement.Counterexample;
import onsite.exercise.Judgement.FollowUp;
import onsite.exercise.JudgingListener;
import onsite.exercise.Language;
import onsite.exercise.Problem;
import onsite.exercise.Submission;
import onsite.exercise.TestScope;
import onsite.exercise.Verdict;
import onsite.judge.verify.PackageCheck;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// On a problem that asks for the largest difference of two numbers. Its known task has 1 to 400
/// numbers, and none is negative.
final class FollowUpQuestionFinderTest {
    private static final String YAML = """
            name: Spread
            difficulty: easy
            category: hash-tables
            topics: [arrays]
            signature: "spread(nums: int[]) -> int"
            complexity: {time: n, space: 1, usual: n^2}
            limits: {followUpWithout: [library-sort]}
            """;
    private static final String TESTS = """
            import static onsite.tests.Values.*;
            import onsite.tests.*;

            public final class Tests implements TestSuite {
                public void define(Suite suite) {
                    suite.edge("empty", ints());
                    suite.edge("negative", ints(-7, -3, -20, -9));
                    suite.edge("one number", ints(5));
                    suite.random("few", 10, r -> input(r.ints(r.between(3, 9), 0, 50)));
                    suite.scale("known", doubling(50, 4), (r, n) -> input(r.ints(n, 0, 99)));
                    suite.scale("large", doubling(12_500, 4), (r, n) -> input(r.ints(n, 0, 99)));
                }

                static void valid(int[] nums) {
                    require(nums.length <= 100_000, "too many numbers");
                    requireAll(nums, -1000, 1000, "nums");
                }

                static void known(int[] nums) {
                    require(nums.length > 0, "What if the list is empty?");
                    require(nums.length <= 400, "What if there are 100,000 numbers?");
                    for (int each : nums) require(each >= 0, "What if a number is negative?");
                }
            }
            """;
    private static final String JAVA = """
            class Solution {
                int spread(int[] nums) {
                    var all = java.util.Arrays.stream(nums).summaryStatistics();
                    return nums.length == 0 ? 0 : all.getMax() - all.getMin();
                }
            }
            """;
    private static final String RIGHT = "max(nums) - min(nums) if nums else 0";

    @TempDir
    static Path folder;

    @BeforeAll
    static void writePackage() throws IOException {
        Path dir = folder.resolve("spread");
        Path accepted = Files.createDirectories(dir.resolve("submissions/accepted"));
        Files.writeString(dir.resolve("problem.yaml"), YAML);
        Files.writeString(dir.resolve("Tests.java"), TESTS);
        Files.writeString(dir.resolve("editorial.md"), "Subtract.");
        Files.writeString(dir.resolve("statement.md"), "```example\nnums = [1, 4]\nanswer = 3\n```\n");
        Files.copy(Fixture.content().resolve("problems/two-sum/interview.yaml"), dir.resolve("interview.yaml"));
        Files.writeString(accepted.resolve("Solution.java"), JAVA);
        Files.writeString(accepted.resolve("BruteForce.java"), JAVA);
        Files.writeString(accepted.resolve("solution.py"), python(RIGHT));
        Path followUp = Files.createDirectories(dir.resolve("submissions/follow_up"));
        Files.writeString(followUp.resolve("forgets_empty.py"), python("max(nums) - min(nums)"));
        Files.writeString(followUp.resolve("misplaced.py"), python(RIGHT));
        Files.writeString(accepted.resolve("misplaced.py"), python("max(nums) - min(nums)"));
    }

    @Test
    void codeThatHandlesEverythingGetsNoFollowUp() throws InterruptedException {
        Judgement judgement = verdict(RIGHT);

        assertThat(judgement.verdict()).isEqualTo(Verdict.ACCEPTED);
        assertThat(judgement.followUp()).isEmpty();
        assertThat(judgement.cases()).anyMatch(test -> test.name().equals("empty"));
    }

    /// Judges with tests that nobody has generated yet, and notes their files whenever the code is accepted.
    private record FirstSubmission(Path generated, List<String> filesWhenAccepted) implements JudgingListener {
        FirstSubmission(Path generated) {
            this(generated, new ArrayList<>());
        }

        Judgement judge(Problem problem, String source, TestScope scope) throws IOException, InterruptedException {
            Fixture.assumeInstalled(Language.PYTHON);
            try (var judge = new Judge(Fixture.programRunner(), generated)) {
                return judge.judge(problem, Submission.of(problem.slug(), Language.PYTHON, source), scope, this);
            }
        }

        List<String> files() {
            return List.of(
                    Objects.requireNonNull(generated.resolve("tests").toFile().list()));
        }

        @Override
        public void accepted(int testsPassed) {
            filesWhenAccepted.addAll(files());
        }
    }

    @Test
    @Tag("slow")
    void eachRunGeneratesOnlyTheTestsThatItNeeds(@TempDir Path generated) throws Exception {
        Problem problem =
                ProblemPackage.read(folder.resolve("spread")).problem().orElseThrow();
        var first = new FirstSubmission(generated);

        assertThat(first.judge(problem, python(RIGHT), new TestScope.Samples()).testsPassed())
                .isOne();
        assertThat(first.files()).isEmpty();

        assertThat(first.judge(problem, python("3"), new TestScope.All()).verdict())
                .isEqualTo(Verdict.WRONG_ANSWER);
        assertThat(first.filesWhenAccepted()).isEmpty();

        Judgement accepted = first.judge(problem, python("max(nums) - min(nums)"), new TestScope.All());
        assertThat(first.filesWhenAccepted()).singleElement().asString().endsWith("-begun.gz");
        assertThat(followUp(accepted).question()).isEqualTo("What if the list is empty?");
        assertThat(first.files()).singleElement().asString().doesNotContain("begun");
    }

    @Test
    void exceptionBeyondTheKnownTaskIsAFollowUp() throws InterruptedException {
        FollowUp followUp = followUp(verdict("max(nums) - min(nums)"));

        assertThat(followUp.question()).isEqualTo("What if the list is empty?");
        assertThat(followUp.failure().orElseThrow().input()).contains("[[]]");
    }

    @Test
    @Tag("slow")
    void endingTheProcessOnAFollowUpTestKeepsTheVerdict() throws InterruptedException {
        Judgement judgement = verdict("max(nums) - min(nums) if nums else __import__('os')._exit(3)");

        assertThat(followUp(judgement).question()).isEqualTo("What if the list is empty?");
    }

    @Test
    void inputOfAFollowUpShrinksWithoutChangingTheQuestion() throws InterruptedException {
        FollowUp followUp = followUp(explained("max(nums + [0]) - min(nums) if nums else 0"));

        assertThat(followUp.question()).isEqualTo("What if a number is negative?");
        assertThat(followUp.failure().orElseThrow().smallest().map(Counterexample::input))
                .contains("[[-1]]");
    }

    @Test
    void inputOfAWrongAnswerShrinksInsideTheKnownTask() throws InterruptedException {
        Judgement judgement = explained("1000");

        assertThat(judgement.verdict()).isEqualTo(Verdict.WRONG_ANSWER);
        assertThat(judgement.followUp()).isEmpty();
        assertThat(judgement.failure().orElseThrow().smallest().map(Counterexample::input))
                .contains("[[0]]");
    }

    @Test
    void banThatTheKnownTaskLacksIsAFollowUp() throws InterruptedException {
        FollowUp followUp = followUp(verdict("sorted(nums)[-1] - min(nums) if nums else 0"));

        assertThat(followUp.question()).isEqualTo("Can you do it without the library's sort?");
        assertThat(followUp.failure().orElseThrow().line()).contains(3);
    }

    @Test
    @Tag("slow")
    void usualGrowthIsAcceptedAndOursIsTheFollowUp() throws InterruptedException {
        FollowUp followUp = followUp(verdict("max((a - b for a in nums for b in nums), default=0)"));

        assertThat(followUp.question()).isEqualTo("Can you do it in O(n)?");
        assertThat(followUp.slow()).isTrue();
        assertThat(followUp.bruteForce()).isFalse();
    }

    @Test
    @Tag("slow")
    void growthBeyondTheUsualOneIsTooSlow() throws InterruptedException {
        Judgement judgement = verdict("max(a - b for a in nums for b in nums for c in nums for d in nums)");

        assertThat(judgement.verdict()).isEqualTo(Verdict.TIME_LIMIT_EXCEEDED);
    }

    @Tag("long")
    @Test
    void proofFindsProgramsInTheWrongFolder() throws InterruptedException {
        List<String> faults = new PackageCheck(Fixture.judge())
                .check(problem(), false, _ -> {})
                .faults();

        assertThat(faults)
                .contains(
                        "submissions/follow_up/misplaced.py was accepted without a follow-up",
                        "statement.md must end with a section ## Follow-up")
                .anyMatch(it -> it.startsWith("submissions/accepted/misplaced.py got a follow-up"))
                .noneMatch(it -> it.contains("forgets_empty"));
    }

    private static FollowUp followUp(Judgement judgement) {
        assertThat(judgement.failure()).isEqualTo(Optional.empty());
        assertThat(judgement.verdict()).isEqualTo(Verdict.ACCEPTED);
        return judgement.followUp().orElseThrow();
    }

    private static Judgement verdict(String expression) throws InterruptedException {
        return Fixture.judge().verdict(problem(), submission(expression));
    }

    private static Judgement explained(String expression) throws InterruptedException {
        return Fixture.patientJudge()
                .judge(problem(), submission(expression), new TestScope.All(), JudgingListener.NONE);
    }

    private static Submission submission(String expression) {
        Fixture.assumeInstalled(Language.PYTHON);
        return Submission.of(problem().slug(), Language.PYTHON, python(expression));
    }

    private static String python(String expression) {
        return "class Solution:\n    def spread(self, nums):\n        return " + expression + "\n";
    }

    private static Problem problem() {
        PackageReadResult reading = ProblemPackage.read(folder.resolve("spread"));
        assertThat(reading.diagnostics()).isEmpty();
        return reading.problem().orElseThrow();
    }
}
