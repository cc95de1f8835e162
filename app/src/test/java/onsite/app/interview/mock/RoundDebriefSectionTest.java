package onsite.app.interview.mock;

import static org.assertj.core.api.Assertions.assertThat;

import onsite.app.TestContent;
import onsite.exercise.Problem;
import onsite.exercise.Slug;
import org.junit.jupiter.api.Test;

class RoundDebriefSectionTest {
    @Test
    void oneRowOfATableHasASpaceComplexityOfItsOwn() {
        Problem problem =
                TestContent.all().catalog().problem(new Slug("coin-ways")).orElseThrow();

        assertThat(RoundDebriefSection.strong(problem).getLast())
                .startsWith("That takes O(n) time and O(amount) space.");
    }
}
