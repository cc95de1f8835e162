package onsite.coach.mock;

import static onsite.exercise.ComplexityClass.LINEAR;
import static onsite.exercise.ComplexityClass.LINEARITHMIC;
import static onsite.exercise.ComplexityClass.QUADRATIC;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import onsite.coach.mock.CodingEvidence.Attempt;
import onsite.debrief.Ceiling;
import onsite.debrief.Fact;
import onsite.exercise.ComplexityClass;
import onsite.exercise.Difficulty;
import onsite.exercise.Judgement.FollowUp;
import onsite.exercise.Verdict;
import onsite.exercise.interview.Grade;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The ceilings of a coding problem, and what it counts as without a reader. Times are minutes.
class CodingMeasurementTest {
    private static final class Work {
        private final List<Attempt> attempts = new ArrayList<>();
        private final List<Duration> hints = new ArrayList<>();
        private final List<Duration> counterexamples = new ArrayList<>();
        private Difficulty difficulty = Difficulty.MEDIUM;
        private TargetComplexity goal = new TargetComplexity(LINEAR, false);
        private int allotted = 50;
        private boolean early;
        private boolean readSolution;
        private boolean traced;

        Work on(Difficulty other) {
            difficulty = other;
            return this;
        }

        Work aimingFor(ComplexityClass total, boolean perCall) {
            goal = new TargetComplexity(total, perCall);
            return this;
        }

        Work withoutRunsIn(int minutes) {
            traced = true;
            allotted = minutes;
            return this;
        }

        Work leavesEarly() {
            early = true;
            return this;
        }

        Work opensTheSolution() {
            readSolution = true;
            return this;
        }

        Work getsHints(int... times) {
            IntStream.of(times).mapToObj(Duration::ofMinutes).forEach(hints::add);
            return this;
        }

        Work getsCounterexample(int at) {
            counterexamples.add(Duration.ofMinutes(at));
            return this;
        }

        Work fails(int at, Verdict verdict) {
            return fails(at, verdict, 90, "");
        }

        Work fails(int at, Verdict verdict, int passed, String reason) {
            attempts.add(new Attempt(
                    Duration.ofMinutes(at),
                    verdict,
                    passed,
                    99,
                    Optional.empty(),
                    Optional.empty(),
                    reason,
                    Optional.empty()));
            return this;
        }

        Work solves(int at) {
            return solves(at, goal.total());
        }

        Work solves(int at, ComplexityClass growth) {
            return passes(at, Optional.of(growth), Optional.empty());
        }

        Work passes(int at, Optional<ComplexityClass> growth, Optional<FollowUp> open) {
            attempts.add(
                    new Attempt(Duration.ofMinutes(at), Verdict.ACCEPTED, 99, 99, growth, Optional.empty(), "", open));
            return this;
        }

        Measurement measurement() {
            return CodingMeasurement.of(new CodingEvidence(
                    difficulty,
                    goal,
                    Duration.ofMinutes(allotted),
                    early,
                    attempts,
                    hints,
                    counterexamples,
                    readSolution,
                    traced));
        }

        Optional<Ceiling> ceiling() {
            return measurement().measured().ceiling();
        }

        Grade alone() {
            return measurement().measured().alone().orElseThrow();
        }

        List<String> headline() {
            return measurement().measured().headline();
        }

        String fact(String name) {
            return measurement().measured().facts().stream()
                    .filter(fact -> fact.name().equals(name))
                    .map(Fact::text)
                    .findFirst()
                    .orElseThrow();
        }
    }

    private static void assertCapped(Work work, Grade grade, String reason) {
        assertThat(work.ceiling()).contains(new Ceiling(grade, reason));
        assertThat(work.alone()).isEqualTo(grade);
    }

    @Test
    void flawlessCodeHasNoCeilingButIsOnlyAYesOnItsOwn() {
        Work work = new Work().solves(24);

        assertThat(work.ceiling()).isEmpty();
        assertThat(work.alone()).isEqualTo(Grade.YES);
        assertThat(work.headline()).containsExactly("Accepted in 24 minutes, with no hints.");
    }

    @Test
    void codeThatWasNeverAcceptedIsAtMostANo() {
        Work wrong = new Work().fails(9, Verdict.WRONG_ANSWER, 98, "");
        Work slow = new Work().fails(9, Verdict.TIME_LIMIT_EXCEEDED);

        assertCapped(new Work(), Grade.NO, "You didn't submit any code.");
        assertCapped(wrong, Grade.NO, "None of your submissions was accepted.");
        assertThat(wrong.fact("Submissions")).isEqualTo("The last one passed 98 of 99 tests.");
        assertThat(slow.headline()).containsExactly("Your code is too slow.");
        assertThat(slow.fact("Submissions")).isEqualTo("The last one passed 90 of 99 tests in time.");
    }

    @Test
    void codeThatBreaksABanIsANoThoughItPassesEveryTest() {
        Work work = new Work().fails(4, Verdict.WRONG_ANSWER, 99, "Line 3 uses +.");

        assertCapped(work, Grade.NO, "None of your submissions was accepted.");
        assertThat(work.fact("Submissions")).isEqualTo("Line 3 uses +.");
    }

    @Test
    void openingTheSolutionIsAtMostANoAndOutranksAHint() {
        Work work = new Work().opensTheSolution().getsHints(2).solves(9);

        assertCapped(work, Grade.NO, "You had just opened the solution.");
        assertThat(work.headline()).endsWith("You had just opened the solution.");
    }

    @Test
    void oneHintRulesOutAStrongYesAndThreeRuleOutAYes() {
        assertCapped(new Work().getsHints(4).solves(9), Grade.YES, "You got one hint.");
        assertCapped(new Work().getsHints(4, 5).solves(9), Grade.YES, "You got two hints.");
        assertCapped(new Work().getsHints(4, 5, 6).solves(9), Grade.NO, "You got 3 hints.");
    }

    @Test
    void codeThatWasFittedToSixWrongAnswersIsAtMostANo() {
        Work five = new Work();
        Work six = new Work().fails(4, Verdict.WRONG_ANSWER);
        for (int at = 5; at < 10; at++) {
            five.fails(at, Verdict.WRONG_ANSWER);
            six.fails(at, Verdict.WRONG_ANSWER);
        }

        assertThat(five.solves(10).alone()).isEqualTo(Grade.YES);
        assertCapped(six.solves(10), Grade.NO, "It took 6 wrong answers to get there.");
        assertThat(six.headline()).endsWith("It took 6 wrong answers to get there.");
    }

    @Test
    void aBugThatSomebodyElseFoundRulesOutAStrongYes() {
        assertCapped(
                new Work().getsCounterexample(10).solves(15),
                Grade.YES,
                "The interviewer showed you an input that your code failed on.");
        for (Verdict bug : List.of(Verdict.WRONG_ANSWER, Verdict.RUN_TIME_ERROR)) {
            assertCapped(
                    new Work().fails(10, bug).solves(15),
                    Grade.YES,
                    "The judge found a bug in code that you had submitted.");
        }
    }

    @Test
    void aTypoOrASlowFirstVersionIsNoMissedBug() {
        assertThat(new Work().fails(10, Verdict.COMPILE_ERROR).solves(15).ceiling())
                .isEmpty();
        assertThat(new Work().fails(10, Verdict.TIME_LIMIT_EXCEEDED).solves(15).ceiling())
                .isEmpty();
    }

    @Test
    void helpAndFailuresAfterTheAcceptedSubmissionCostNothing() {
        Work work = new Work()
                .solves(15)
                .getsHints(16, 17, 18)
                .getsCounterexample(18)
                .fails(19, Verdict.WRONG_ANSWER);

        assertThat(work.ceiling()).isEmpty();
        assertThat(work.fact("Submissions"))
                .isEqualTo("The first one passed every test. Your last submission failed, but your best one counts.");
    }

    @ParameterizedTest
    @CsvSource({"EASY, 30", "MEDIUM, 52", "HARD, 82"})
    void aYesForTheCodeAloneHasATimeLimitThatIsNoCeiling(Difficulty difficulty, int limit) {
        Work late = new Work().on(difficulty).solves(limit + 1);

        assertThat(new Work().on(difficulty).solves(limit).alone()).isEqualTo(Grade.YES);
        assertThat(late.alone()).isEqualTo(Grade.NO);
        assertThat(late.headline()).endsWith("That's too long for this problem.");
        assertThat(late.ceiling()).isEmpty();
    }

    @Test
    void withoutRunsTheLimitIsHalfAgainTheAllottedTime() {
        assertThat(new Work().withoutRunsIn(20).solves(30).alone()).isEqualTo(Grade.YES);
        assertThat(new Work().withoutRunsIn(20).solves(31).alone()).isEqualTo(Grade.NO);
    }

    @Test
    void theTimeToAimForIsNoMoreThanTheRoundAllowed() {
        assertThat(new Work().on(Difficulty.HARD).solves(20).fact("Time")).isEqualTo("Aim for 50 minutes or less.");
    }

    @Test
    void slowCodeIsANoUnlessItOnlyHasALogFactor() {
        Work quadratic = new Work().solves(5, QUADRATIC);
        Work sorting = new Work().solves(5, LINEARITHMIC);

        assertThat(quadratic.alone()).isEqualTo(Grade.NO);
        assertThat(quadratic.headline()).endsWith("A faster solution exists.");
        assertThat(quadratic.fact("Complexity")).isEqualTo("It takes O(n²), and O(n) is possible.");
        assertThat(sorting.alone()).isEqualTo(Grade.YES);
        assertThat(sorting.fact("Complexity")).isEqualTo("It takes O(n log n), and O(n) is possible.");
    }

    @Test
    void anAcceptedBruteForceIsANoUntilItIsImproved() {
        var larger = Optional.of(new FollowUp("What if there are 200,000 values?", true, Optional.empty(), true));
        for (Optional<ComplexityClass> growth : List.of(Optional.of(QUADRATIC), Optional.<ComplexityClass>empty())) {
            Work work = new Work().passes(8, growth, larger);

            assertThat(work.alone()).isEqualTo(Grade.NO);
            assertThat(work.solves(20).alone()).isEqualTo(Grade.YES);
            assertThat(work.headline()).containsExactly("Accepted in 20 minutes, with no hints.");
        }
    }

    @Test
    void slowCodeIsNeverCalledFastEvenIfItsGrowthIsUnclear() {
        var faster = Optional.of(new FollowUp("Can you do it in O(n)?", true, Optional.empty()));

        assertThat(new Work().passes(15, Optional.empty(), faster).fact("Complexity"))
                .isEqualTo("It's too slow for larger inputs. Our solution takes O(n).");
        assertThat(new Work().passes(15, Optional.empty(), Optional.empty()).fact("Complexity"))
                .isEqualTo("Onsite couldn't measure it. Our solution takes O(n).");
    }

    @Test
    void aFollowUpIsNamedUntilItIsSolved() {
        Work work = new Work()
                .passes(
                        15,
                        Optional.of(LINEAR),
                        Optional.of(new FollowUp("What if it's empty?", false, Optional.empty())));

        assertThat(work.fact("Follow-up")).isEqualTo("What if it's empty?");
        assertThat(work.solves(18).measurement().measured().facts())
                .extracting(Fact::name)
                .doesNotContain("Follow-up");
    }

    @Test
    void theTimeOfAClassIsToldPerCall() {
        assertThat(new Work().aimingFor(LINEAR, true).solves(9).fact("Complexity"))
                .isEqualTo("It takes O(1) per call, as it should.");
    }

    @Test
    void leavingEarlyOnlyAvoidsAGradeIfNoCodeRan() {
        assertThat(new Work().measurement().counts()).isTrue();
        assertThat(new Work().leavesEarly().measurement().counts()).isFalse();
        assertThat(new Work()
                        .leavesEarly()
                        .fails(1, Verdict.COMPILE_ERROR)
                        .measurement()
                        .counts())
                .isFalse();
        assertThat(new Work()
                        .leavesEarly()
                        .fails(1, Verdict.TIME_LIMIT_EXCEEDED)
                        .measurement()
                        .counts())
                .isTrue();
        assertThat(new Work().leavesEarly().solves(1).measurement().counts()).isTrue();
    }
}
