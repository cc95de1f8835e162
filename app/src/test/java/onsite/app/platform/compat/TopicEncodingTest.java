package onsite.app.platform.compat;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Map;
import onsite.app.platform.text.RecordJson;
import onsite.interviewer.Topic;
import org.junit.jupiter.api.Test;

class TopicEncodingTest {
    private static Topic inRound(String intent, String move, String topic, String words) {
        ObjectNode body = JsonNodeFactory.instance.objectNode().put("intent", intent);
        body.putObject("reply")
                .putObject("spoken")
                .put("move", move)
                .put("topic", topic)
                .put("words", words);
        JsonNode upgraded = TopicEncoding.inRound(body, each -> RecordJson.tree((Record) each));

        assertThat(body.at("/reply/spoken/topic").asText())
                .as("the stored event")
                .isEqualTo(topic);
        assertThat(TopicEncoding.inRound(upgraded, _ -> MissingNode.getInstance()))
                .isEqualTo(upgraded);
        return RecordJson.read(upgraded.at("/reply/spoken/topic"), Topic.class);
    }

    private static Topic inDesign(String move, String topic) {
        Map<String, String> upgraded =
                TopicEncoding.inDesign(Map.of("move", move, "topic", topic, "words", "Look."), RecordJson::write);

        assertThat(TopicEncoding.inDesign(upgraded, _ -> "")).isEqualTo(upgraded);
        return RecordJson.read(upgraded.getOrDefault("topic", ""), Topic.class);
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
