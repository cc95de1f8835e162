package onsite.labs.rules.ratelimiter;

import static org.assertj.core.api.Assertions.assertThat;

import onsite.labs.world.Story;
import onsite.labs.world.StoryRandom;
import org.junit.jupiter.api.Test;

class RateLimiterStoryGeneratorTest {
    /// An unfair story would pass every program without a word.
    @Test
    void aimedStoriesAreFair() {
        var random = new StoryRandom(1);
        for (int i = 0; i < 300; i++) {
            int stage = 2 + i % 2;
            Story story = new RateLimiterStoryGenerator(random, stage).aimed();
            assertThat(story).matches(new RateLimiterRules(stage)::isFair);
        }
    }
}
