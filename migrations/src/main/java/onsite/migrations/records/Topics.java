package onsite.migrations.records;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import onsite.interviewer.Topic;

/// Gives a [Topic] to each reply of formats 227 and 228. Those stored a string, or left the topic to the words.
public final class Topics {
    private static final String ESTIMATE = "estimate:";
    private static final String UNCLEAR_ESTIMATE = "unclear-estimate:";
    private static final String HOW_TO_DRAW = "how-to-draw";
    private static final Pattern DOUBT = Pattern.compile("Are you sure it's (.+?)( space)?\\? .*");

    private Topics() {}

    /// @param body of a mock round's event
    static Topic ofRound(JsonNode body, JsonNode spoken) {
        String move = spoken.path("move").asText();
        String topic = spoken.path("topic").asText();
        String words = spoken.path("words").asText();
        boolean isIntroduction = topic.equals("introduction");
        if (move.equals("listen")
                && (isIntroduction || body.path("intent").asText().equals("answer"))) {
            return new Topic.Unfinished();
        }
        if (isIntroduction) {
            return new Topic.Introduction();
        }
        if (!topic.isEmpty()) {
            return switch (move) {
                case "tell-time" -> new Topic.Clock(topic.equals("over"));
                case "ask-complexity", "ask-for-better" -> new Topic.Complexity(Topic.Doubt.TIME, topic);
                default -> Topic.Criterion.of(topic);
            };
        }
        return move.equals("challenge")
                ? Topic.Objection.of(words.replace("I still have the same question. ", ""))
                : ofWords(words);
    }

    private static Topic ofWords(String words) {
        Matcher doubt = DOUBT.matcher(words);
        if (doubt.matches()) {
            return new Topic.Complexity(doubt.group(2) == null ? Topic.Doubt.TIME : Topic.Doubt.SPACE, doubt.group(1));
        }
        if (words.contains("Can you put that in big O") || words.contains("What's that in big O")) {
            return Topic.Complexity.of(Topic.Doubt.UNREADABLE);
        }
        return switch (words) {
            case "And the complexity?" -> Topic.Complexity.of(Topic.Doubt.MISSING);
            case "Okay. How would you make it faster?" -> Topic.Complexity.of(Topic.Doubt.SLOW);
            default -> Topic.NONE;
        };
    }

    public static Topic ofDesign(String move, String topic, String words) {
        if (topic.startsWith(ESTIMATE) || topic.startsWith(UNCLEAR_ESTIMATE)) {
            return new Topic.Estimate(
                    List.of(), topic.substring(topic.indexOf(':') + 1), topic.startsWith(UNCLEAR_ESTIMATE));
        }
        return switch (move) {
            case "listen" -> topic.equals("more") ? new Topic.Unfinished() : Topic.NONE;
            case "tell-time" -> new Topic.Clock(topic.equals("over"));
            case "hint" -> Topic.Hint.of(words);
            case "challenge" -> topic.isEmpty() ? Topic.NONE : Topic.Objection.of(topic);
            default -> inScope(topic);
        };
    }

    /// @param topic a deep dive or an invariant, a colon, and a criterion
    private static Topic inScope(String topic) {
        int colon = topic.lastIndexOf(':');
        if (colon < 0) {
            return Topic.NONE;
        }
        String scope = topic.substring(0, colon);
        String id = topic.substring(colon + 1);
        return id.equals(HOW_TO_DRAW)
                ? new Topic.Instruction(HOW_TO_DRAW + " " + scope)
                : new Topic.Criterion(scope, id);
    }
}
