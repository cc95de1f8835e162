package onsite.app.interview.conversation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import java.util.regex.Pattern;
import onsite.app.TestContent;
import onsite.exercise.ExerciseId;
import onsite.exercise.Problem;
import onsite.interviewer.ComplexityClaim;
import onsite.interviewer.ComplexityGoal;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Whoever states a problem's best time the usual way is right, however its tests grow.
class TaughtComplexityTest {
    private static boolean isBest(Problem problem, String words) {
        ComplexityGoal goal = ComplexityGoal.of(problem);
        return goal.readTime(ComplexityClaim.in(words))
                .map(goal.time()::read)
                .equals(Optional.of(goal.time().total()));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            find-range                      | O(log n) time, O(1) space                  | true
            find-range                      | O(n)                                       | false
            search-rotated                  | O(log n) per call                          | true
            median-of-two-sorted-arrays     | O(log(min(m, n)))                          | true
            median-of-two-sorted-arrays     | O(m + n)                                   | false
            integer-square-root             | O(log n)                                   | true
            random-pick-with-weight         | O(n) to build, and then O(log n) per pick  | true
            random-pick-with-weight         | O(n) per pick                              | false
            maximum-swap                    | O(n) for n digits                          | true
            palindrome-number               | O(log n)                                   | true
            snakes-and-ladders              | O(n^2)                                     | true
            count-complete-tree-nodes       | O((log n)^2)                               | true
            cheapest-flights-within-k-stops | O(E * K)                                   | true
            word-ladder                     | O(n * m^2)                                 | true
            word-ladder                     | O(n^3)                                     | false
            two-sum                         | O(log n)                                   | false
            strongly-connected-components   | O(1)                                       | false
            """)
    void usualStatementsAreJudgedAsAnInterviewerWould(String slug, String words, boolean isRight) {
        Problem problem =
                TestContent.all().catalog().problem(ExerciseId.of(slug)).orElseThrow();

        assertThat(isBest(problem, words)).isEqualTo(isRight);
    }

    @Test
    void whatAnEditorialTeachesIsRight() {
        Pattern best = Pattern.compile("(?m)^## Best.*?(O\\(.*)");

        assertThat(TestContent.all().catalog().problems().values().stream()
                        .flatMap(problem -> best.matcher(problem.editorial())
                                .results()
                                .filter(heading -> !heading.group(1).matches("O\\(\\w\\) space"))
                                .filter(heading -> !isBest(problem, heading.group(1)))
                                .map(heading -> problem.slug() + ": " + heading.group(1))))
                .isEmpty();
    }
}
