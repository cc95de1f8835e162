package onsite.labs.rules.growingcache;

import static onsite.labs.rules.growingcache.CacheRebalancingStoryGenerator.toAdmin;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import onsite.labs.world.ClientRequest;
import onsite.labs.world.Story;
import onsite.labs.world.StoryRandom;
import org.junit.jupiter.api.Test;

class CacheRebalancingRulesTest {
    private static final ClientRequest JOIN = toAdmin(3_000, CacheAdmin.ADD_SERVER);

    private static boolean isFair(int stage, ClientRequest... requests) {
        return new CacheRebalancingRules(stage).isFair(new Story(5, 1, List.of(requests), List.of(), List.of()));
    }

    private static ClientRequest get(int at) {
        return ClientRequest.of(at, 2, "n1", CacheRebalancingStoryGenerator.GET, "user1");
    }

    /// An unfair story would pass every program without a word.
    @Test
    void allItsOwnStoriesAreFair() {
        var random = new StoryRandom(1);
        for (int i = 0; i < 3_600; i++) {
            var rules = new CacheRebalancingRules(1 + i / 1_200);
            Story story = rules.story(random, 2 + i % 12);
            assertThat(rules.isFair(story)).as(story::json).isTrue();
        }
    }

    @Test
    void onlyStageTwoHasAMaintenanceWindow() {
        assertThat(isFair(2, get(1_000), JOIN, get(6_000))).isTrue();
        assertThat(isFair(2, get(1_001), JOIN)).isFalse();
        assertThat(isFair(2, JOIN, get(5_999))).isFalse();
        assertThat(isFair(3, JOIN, get(3_001))).isTrue();
    }

    @Test
    void serversJoinFourSecondsApart() {
        assertThat(isFair(3, JOIN, JOIN.at(7_000))).isTrue();
        assertThat(isFair(3, JOIN, JOIN.at(6_999))).isFalse();
    }

    @Test
    void nobodyAsksBeforeTheCacheIsFilled() {
        ClientRequest fill = toAdmin(10, CacheAdmin.FILL, "user", 24);
        assertThat(isFair(1, fill, get(110))).isTrue();
        assertThat(isFair(1, get(5), fill)).isFalse();
    }
}
