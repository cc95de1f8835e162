package onsite.labs.rules.whosalive;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import onsite.labs.world.Fault;
import onsite.labs.world.Story;
import onsite.labs.world.StoryRandom;
import org.junit.jupiter.api.Test;

class FailureDetectorRulesTest {
    private static boolean isFair(int stage, Fault... faults) {
        return new FailureDetectorRules(stage).isFair(new Story(5, 1, List.of(), List.of(faults), List.of()));
    }

    /// An unfair story would pass every program without a word.
    @Test
    void allItsOwnStoriesAreFair() {
        var random = new StoryRandom(1);
        for (int i = 0; i < 3_600; i++) {
            var rules = new FailureDetectorRules(1 + i / 1_200);
            Story story = rules.story(random, 2 + i % 12);
            assertThat(rules.isFair(story)).as(story::json).isTrue();
        }
    }

    @Test
    void linksBreakFromStageTwoAndServersReturnInStageThree() {
        Fault link = Fault.of(Fault.Kind.LOST, 100, Fault.FOREVER, 0, "n1", "n2");
        assertThat(isFair(1, link)).isFalse();
        assertThat(isFair(2, link)).isTrue();
        assertThat(isFair(2, Fault.crash(100, 200, "n1"))).isFalse();
        assertThat(isFair(3, Fault.crash(100, 200, "n1"))).isTrue();
    }

    @Test
    void atMostTwoThingsBreak() {
        Fault first = Fault.crash(100, 200, "n1");
        Fault second = Fault.crash(100, 200, "n2");
        assertThat(isFair(3, first, second, Fault.crash(300, 400, "n1"))).isTrue();
        assertThat(isFair(3, first, second, Fault.crash(300, 400, "n3"))).isFalse();
    }
}
