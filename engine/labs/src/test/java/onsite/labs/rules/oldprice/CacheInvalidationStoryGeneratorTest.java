package onsite.labs.rules.oldprice;

import static org.assertj.core.api.Assertions.assertThat;

import onsite.labs.world.Story;
import onsite.labs.world.StoryRandom;
import org.junit.jupiter.api.Test;

class CacheInvalidationStoryGeneratorTest {
    /// An unfair story would pass every program without a word.
    @Test
    void aimedStoriesAreFair() {
        var random = new StoryRandom(1);
        for (int i = 0; i < 300; i++) {
            int stage = 1 + i % 3;
            Story story = new CacheInvalidationStoryGenerator(random, stage).aimed();
            assertThat(story).matches(new CacheInvalidationRules(stage)::isFair);
        }
    }
}
