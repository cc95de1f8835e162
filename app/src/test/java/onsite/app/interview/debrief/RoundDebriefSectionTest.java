package onsite.app.interview.debrief;

import static org.assertj.core.api.Assertions.assertThat;

import onsite.app.TestContent;
import onsite.exercise.Bound;
import onsite.exercise.BoundExpression;
import onsite.exercise.Problem;
import onsite.exercise.Slug;
import org.junit.jupiter.api.Test;

class RoundDebriefSectionTest {
    @Test
    void oneRowOfATableHasASpaceComplexityOfItsOwn() {
        Problem problem =
                TestContent.all().catalog().problem(new Slug("coin-ways")).orElseThrow();

        assertThat(RoundDebriefSection.strong(problem).getLast())
                .startsWith("That takes O(k · A) time and O(A) space, where k is ")
                .endsWith("A is the amount.");
    }

    @Test
    void everyDebriefStatesTheEditorialsBoundWithItsVariables() {
        assertThat(TestContent.all().catalog().problems().values()).isNotEmpty().allSatisfy(problem -> {
            Bound bound = problem.bound().orElseThrow();
            String time = "O(" + bound.time() + ")";
            String space = "O(" + bound.space() + ")";
            String editorial = problem.editorial();
            String debrief = RoundDebriefSection.strong(problem).getLast();

            assertThat(editorial.substring(editorial.indexOf("## Best"))).contains(time, space);
            assertThat(debrief).startsWith("That takes " + time).contains(" and " + space + " space");
            assertThat(BoundExpression.variables(bound.time() + " + " + bound.space()))
                    .allMatch(name -> debrief.contains(" " + name + " is "));
        });
    }
}
