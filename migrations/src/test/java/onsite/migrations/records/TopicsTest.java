package onsite.migrations.records;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import onsite.interviewer.Topic;
import onsite.migrations.json.Json;
import org.junit.jupiter.api.Test;

class TopicsTest {
    private static Topic inRound(String intent, String move, String topic, String words) {
        return Topics.ofRound(
                Json.object().put("intent", intent),
                Json.object().put("move", move).put("topic", topic).put("words", words));
    }

    private static Topic inDesign(String move, String topic) {
        return Topics.ofDesign(move, topic, "Look.");
    }

    @Test
    void anOlderRoundRemembersWhatItAsked() {
        assertThat(inRound("aside", "challenge", "", "I still have the same question. Try `[0]`."))
                .isEqualTo(Topic.Objection.of("Try `[0]`."));
        assertThat(inRound(
                        "remark", "ask-final-complexity", "", "Are you sure it's O(1) space? Look at what you store."))
                .isEqualTo(new Topic.Complexity(Topic.Doubt.SPACE, "O(1)"));
        assertThat(inRound("remark", "probe", "argument", "Okay. Why?")).isEqualTo(Topic.Criterion.of("argument"));
        assertThat(inRound("", "tell-time", "soon", "")).isEqualTo(new Topic.Clock(false));
    }

    @Test
    void onlyAnAnswerCanBeUnfinished() {
        assertThat(inRound("answer", "listen", "", "")).isEqualTo(new Topic.Unfinished());
        assertThat(inRound("remark", "listen", "", "")).isEqualTo(Topic.NONE);
    }

    @Test
    void anOlderDesignLosesItsPrefixes() {
        assertThat(inDesign("answer", "unclear-estimate:2 TB: or 6"))
                .isEqualTo(new Topic.Estimate(List.of(), "2 TB: or 6", true));
        assertThat(inDesign("probe", "dead-cache:cost")).isEqualTo(new Topic.Criterion("dead-cache", "cost"));
        assertThat(inDesign("close", ":")).isEqualTo(new Topic.Criterion("", ""));
        assertThat(inDesign("hint", "")).isEqualTo(Topic.Hint.of("Look."));
        assertThat(inDesign("listen", "more")).isEqualTo(new Topic.Unfinished());
    }
}
