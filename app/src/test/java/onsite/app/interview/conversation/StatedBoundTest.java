package onsite.app.interview.conversation;

import static onsite.exercise.ComplexityClass.EXPONENTIAL;
import static onsite.exercise.ComplexityClass.LINEARITHMIC;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import onsite.app.TestContent;
import onsite.app.platform.text.ComplexityDescriber;
import onsite.coach.mock.CodingEvidence;
import onsite.coach.mock.CodingEvidence.Attempt;
import onsite.coach.mock.CodingMeasurement;
import onsite.coach.mock.TargetComplexity;
import onsite.exercise.Bound;
import onsite.exercise.ComplexityClass;
import onsite.exercise.ExerciseId;
import onsite.exercise.Judgement.MeasuredComplexity;
import onsite.exercise.Problem;
import onsite.exercise.Verdict;
import onsite.interviewer.ComplexityClaim;
import onsite.interviewer.ComplexityGoal;
import onsite.interviewer.Costs;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// From what a candidate says about a problem's bound to what the interviewer and the debrief say about it.
class StatedBoundTest {
    private static Collection<Problem> problems() {
        return TestContent.all().catalog().problems().values();
    }

    private static Problem problem(String slug) {
        return TestContent.all().catalog().problem(ExerciseId.of(slug)).orElseThrow();
    }

    /// Accepted code that needs as much memory as expected.
    private static Attempt code(ComplexityGoal goal, ComplexityClass measured) {
        return new Attempt(
                Duration.ofMinutes(5),
                Verdict.ACCEPTED,
                9,
                9,
                Optional.of(measured),
                Optional.of(goal.space()),
                "",
                Optional.empty());
    }

    /// Whether the interviewer has no reason to doubt the words.
    private static boolean holds(Problem problem, String words, ComplexityClass measured) {
        ComplexityGoal goal = ComplexityGoal.of(problem);
        Costs costs = Costs.of(ComplexityClaim.in(words), goal);
        Attempt code = code(goal, measured);
        return goal.time().isRight(costs.statedTime().orElseThrow(), code)
                && costs.statedSpace()
                        .filter(space -> code.needsMoreSpaceThan(space.growth()))
                        .isEmpty();
    }

    /// The debrief's fact about accepted code.
    private static String complexity(Problem problem, ComplexityClass measured) {
        ComplexityGoal goal = ComplexityGoal.of(problem);
        var work = new CodingEvidence(
                problem.difficulty(),
                goal.time(),
                Duration.ofMinutes(45),
                false,
                List.of(code(goal, measured)),
                List.of(),
                List.of(),
                false,
                false);
        return CodingMeasurement.of(work).measured().facts().stream()
                .filter(fact -> fact.name().equals("Complexity"))
                .findFirst()
                .orElseThrow()
                .text();
    }

    private static boolean isBest(ComplexityGoal goal, String words) {
        return goal.readTime(ComplexityClaim.in(words))
                .map(goal.time()::read)
                .equals(Optional.of(goal.time().total()));
    }

    @Test
    void everyBoundIsAcceptedAsItsEditorialWritesItAndInItsOtherForms() {
        List<String> rejected = new ArrayList<>();
        for (Problem problem : problems()) {
            Bound bound = problem.bound().orElseThrow();
            String per = bound.per().isPresent() ? " per call" : " time";
            Stream.concat(
                            bound.times().stream().map(time -> "O(" + time + ")" + per),
                            bound.spaces().stream()
                                    .map(space -> "O(%s) time and O(%s) space".formatted(bound.time(), space)))
                    .filter(words -> !isBest(ComplexityGoal.of(problem), words)
                            || !holds(problem, words, problem.complexity().time()))
                    .forEach(words -> rejected.add(problem.slug() + ": " + words));
        }

        assertThat(rejected).isEmpty();
    }

    @Test
    void whatTheBestHeadingMakesRightStaysRightWithABound() {
        List<String> expressions = List.of(
                "1",
                "log n",
                "log^2 n",
                "log(m + n)",
                "n",
                "k",
                "n + m",
                "n log n",
                "n log k",
                "n^2",
                "n * m",
                "n^2 log n",
                "n m log n",
                "n^3",
                "n * m^2",
                "2^n",
                "k^n");
        List<String> lost = new ArrayList<>();
        for (Problem problem : problems()) {
            ComplexityGoal goal = ComplexityGoal.of(problem);
            ComplexityGoal without = withoutBound(goal, problem.editorial());
            expressions.stream()
                    .flatMap(each -> Stream.of("O(" + each + ")", "O(" + each + ") per call"))
                    .filter(words -> isBest(without, words) && !isBest(goal, words))
                    .forEach(words -> lost.add(problem.slug() + ": " + words));
        }

        assertThat(lost).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"redundant-connection, O(n^2)", "connected-components, O(V * E)"})
    void theInverseAckermannFunctionIsNotALinearFactor(String slug, String tooSlow) {
        ComplexityGoal goal = ComplexityGoal.of(problem(slug));

        assertThat(isBest(goal, tooSlow)).isFalse();
        assertThat(isBest(goal, "O(n * alpha(n))")).isTrue();
    }

    private static ComplexityGoal withoutBound(ComplexityGoal goal, String editorial) {
        ComplexityClaim heading = editorial
                .lines()
                .filter(line -> line.startsWith("## Best") && line.contains("O("))
                .map(line -> ComplexityClaim.in(line.substring(line.indexOf("O("))))
                .findFirst()
                .orElse(ComplexityClaim.NONE);
        var time = new TargetComplexity(goal.time().total(), goal.time().perCall());
        return new ComplexityGoal(time, goal.space(), goal.sizeMeans(), goal.spaceFactor(), heading);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            k-closest-points-to-origin | O(n log k) time, O(k) space  | n log n | true
            k-closest-points-to-origin | O(n log n) time              | n log n | true
            k-closest-points-to-origin | O(n log k) time              | n^2     | false
            k-closest-points-to-origin | O(n log k) time, O(1) space  | n log n | false
            clone-graph                | O(V + E) time and O(V) space | n       | true
            n-queens-ii                | O(n!) time                   | 2^n     | true
            n-queens-ii                | It takes exponential time    | 2^n     | true
            number-of-islands-ii       | O(p log p) time              | n       | true
            design-twitter             | O(u log u) per call          | n^2     | false
            burrows-wheeler            | O(n log n) time              | n log n | true
            balanced-binary-tree       | O(n) time, O(h) space        | n       | true
            three-sum                  | O(n²) time, O(log n) space   | n^2     | true
            two-sum                    | O(n) time, O(1) space        | n       | false
            """)
    void onlyAClaimThatTheTestsRuleOutIsDoubted(String slug, String words, String measured, boolean holds) {
        assertThat(holds(problem(slug), words, ComplexityClass.of(measured).orElseThrow()))
                .isEqualTo(holds);
    }

    @Test
    void aTestWithManyCallsIsDescribedPerCall() {
        ComplexityDescriber describer = ComplexityDescriber.PRETTY.about(Optional.of(problem("search-rotated")));
        var scan = new MeasuredComplexity(
                LINEARITHMIC, Optional.of(ComplexityClass.QUADRATIC), 2, List.of(new MeasuredComplexity.Point(8, 100)));

        assertThat(describer.time(scan))
                .isEqualTo("Time complexity: about O(n) per call. Expected: O(log n) per call.");
    }

    @Test
    void aMeasurementIsNeverWrittenAsTheBound() {
        assertThat(complexity(problem("k-closest-points-to-origin"), LINEARITHMIC))
                .startsWith(
                        "Our tests can't tell its growth from that of our solution, which takes O(n log k) time, where");

        Problem queens = problem("n-queens-ii");
        ComplexityDescriber describer = ComplexityDescriber.PRETTY.about(Optional.of(queens));
        var measured = new MeasuredComplexity(
                EXPONENTIAL, Optional.of(EXPONENTIAL), 9, List.of(new MeasuredComplexity.Point(8, 100)));
        assertThat(List.of(
                        complexity(queens, EXPONENTIAL),
                        describer.time(measured),
                        ComplexityGoal.of(queens).describe()))
                .allSatisfy(text -> assertThat(text).contains("O(n!)").doesNotContain("2ⁿ", "2^n"));
        assertThat(List.of(
                        describer.uncompared(EXPONENTIAL),
                        TargetComplexity.of(queens).words(EXPONENTIAL)))
                .allMatch(text -> text.contains("exponential time"));
    }

    @Test
    void exponentialCodeIsNeverCalledFast() {
        assertThat(complexity(problem("generate-parentheses"), EXPONENTIAL))
                .startsWith(
                        "Its time grows exponentially, and Onsite can't tell which of two such solutions is better.")
                .doesNotContain("as it should", "Our tests");
    }
}
