package onsite.coach.mock;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import onsite.coach.mock.AssessmentScore.Work;
import onsite.exercise.Judgement;
import onsite.exercise.Judgement.CaseResult;
import onsite.exercise.Language;
import onsite.exercise.Slug;
import onsite.exercise.Submission;
import onsite.exercise.Verdict;
import onsite.exercise.interview.Grade;
import org.junit.jupiter.api.Test;

class AssessmentScoreTest {
    private static final int TESTS = 690;

    /// The run stopped after `ran` tests, of which only the last can fail.
    private static Judgement judged(int ran, Verdict last) {
        List<CaseResult> cases = IntStream.range(0, ran)
                .mapToObj(i -> CaseResult.of("test " + i, i == ran - 1 ? last : Verdict.ACCEPTED, ""))
                .toList();
        int passed = last == Verdict.ACCEPTED ? ran : ran - 1;
        return Judgement.of(
                Submission.of(new Slug("two-sum"), Language.PYTHON, "pass"),
                last,
                passed,
                TESTS,
                Optional.empty(),
                cases,
                List.of(),
                Judgement.Timings.NONE,
                "");
    }

    private static Work problem(Judgement... submissions) {
        return new Work(List.of(submissions), false, false);
    }

    private static Optional<Grade> vote(Work first, Work second) {
        return AssessmentScore.of(List.of(first, second), false).measured().alone();
    }

    @Test
    void aGroupThatDidNotRunNeitherPassesNorFails() {
        assertThat(TestGroups.of(judged(100, Verdict.TIME_LIMIT_EXCEEDED))).isEqualTo(new TestGroups(6, 1, 5));
        assertThat(TestGroups.of(judged(1, Verdict.RUN_TIME_ERROR))).isEqualTo(new TestGroups(0, 1, 11));
    }

    @Test
    void eachLargeTestThatIsTooSlowCostsAGroup() {
        List<CaseResult> cases = IntStream.range(0, TESTS)
                .mapToObj(i -> CaseResult.of(
                        "test " + i, i >= 120 && i < 124 ? Verdict.TIME_LIMIT_EXCEEDED : Verdict.ACCEPTED, ""))
                .toList();

        assertThat(TestGroups.of(judged(TESTS, Verdict.TIME_LIMIT_EXCEEDED).withCases(cases)))
                .isEqualTo(new TestGroups(8, 4, 0));
    }

    @Test
    void anAbridgedJudgementEarnsTheSameCredit() {
        var random = new Random(1);
        for (int i = 0; i < 200; i++) {
            int large = random.nextInt(1, 120);
            int odds = random.nextInt(1, 300);
            List<CaseResult> cases = IntStream.range(0, random.nextInt(4, TESTS + 1))
                    .mapToObj(test -> CaseResult.of(
                            test < large ? "small " + test : "random n=" + test,
                            random.nextInt(odds) == 0 ? Verdict.WRONG_ANSWER : Verdict.ACCEPTED,
                            ""))
                    .toList();
            Judgement whole = judged(TESTS, Verdict.WRONG_ANSWER).withCases(cases);

            assertThat(whole.abridged().cases()).hasSizeLessThan(4);
            assertThat(TestGroups.of(whole.abridged())).isEqualTo(TestGroups.of(whole));
        }
    }

    @Test
    void aYesTakesEightyPercentAndHalfOfTheProblemsSolved() {
        Work solved = problem(judged(TESTS, Verdict.ACCEPTED), judged(1, Verdict.WRONG_ANSWER));
        Work nearly = problem(judged(TESTS, Verdict.WRONG_ANSWER));
        Work slow = problem(judged(100, Verdict.TIME_LIMIT_EXCEEDED));

        assertThat(vote(solved, solved)).contains(Grade.STRONG_YES);
        assertThat(vote(solved, nearly)).contains(Grade.YES);
        assertThat(vote(nearly, nearly)).contains(Grade.NO);
        assertThat(vote(solved, slow)).contains(Grade.NO);
        assertThat(vote(problem(), problem())).contains(Grade.STRONG_NO);
    }

    @Test
    void aMissingVerdictVoidsAnyGradeButHelpOnlyAYes() {
        Work solved = problem(judged(TESTS, Verdict.ACCEPTED));
        Work helped = new Work(List.of(judged(TESTS, Verdict.ACCEPTED)), false, true);

        assertThat(vote(solved, new Work(List.of(), true, false))).isEmpty();
        assertThat(vote(solved, helped)).isEmpty();
        assertThat(vote(problem(), helped)).contains(Grade.NO);
    }
}
