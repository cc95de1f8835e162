package onsite.judge;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import onsite.exercise.Judgement;
import onsite.exercise.JudgingListener;
import onsite.exercise.Language;
import onsite.exercise.Slug;
import onsite.exercise.Submission;
import onsite.exercise.TestScope;
import onsite.exercise.Verdict;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("slow")
class FirstFailureTest {
    private static final JudgingListener STOPPING = new JudgingListener() {
        @Override
        public boolean stopsAtFirstFailure() {
            return true;
        }
    };

    private static Judgement stopped(Language language, String source) throws InterruptedException {
        Submission submission = Submission.of(new Slug("two-sum"), language, source);
        return Fixture.judge().judge(Fixture.problem("two-sum"), submission, new TestScope.All(), STOPPING);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            PYTHON | WRONG_ANSWER   | def twoSum(nums, target): return [0, 0]
            PYTHON | RUN_TIME_ERROR | def twoSum(nums, target): return nums[len(nums)]
            JAVA   | WRONG_ANSWER   | class Solution { public int[] twoSum(int[] a, int t) { return new int[2]; } }
            """)
    void noTestFollowsTheFirstFailure(Language language, Verdict verdict, String source) throws Exception {
        Judgement judgement = stopped(language, source);

        assertThat(judgement.verdict()).isEqualTo(verdict);
        assertThat(judgement.cases()).singleElement().satisfies(first -> {
            assertThat(first.verdict()).isEqualTo(verdict);
            assertThat(first.message()).isNotEmpty();
        });
    }

    @ParameterizedTest
    @CsvSource({
        "accepted/Solution, ACCEPTED",
        "wrong_answer/PairsNeighboursOnly, WRONG_ANSWER",
        "wrong_answer/StoresBeforeLookingUp, WRONG_ANSWER",
        "time_limit_exceeded/EveryPair, TIME_LIMIT_EXCEEDED"
    })
    @Tag("long")
    void theVerdictStaysTheSame(String file, Verdict verdict) throws Exception {
        String source = Files.readString(Fixture.content().resolve("problems/two-sum/submissions/" + file + ".java"));

        assertThat(stopped(Language.JAVA, source).verdict()).isEqualTo(verdict);
    }
}
