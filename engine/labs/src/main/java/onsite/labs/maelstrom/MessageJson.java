package onsite.labs.maelstrom;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.cfg.JsonNodeFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.UncheckedIOException;

/// Reads and writes the JSON of messages.
final class MessageJson {
    private static final int SHOWN = 160;
    private static final ObjectMapper JSON = JsonMapper.builder()
            .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
            .build();

    private MessageJson() {}

    static ObjectNode object() {
        return JSON.createObjectNode();
    }

    static ObjectNode of(String type) {
        return object().put("type", type);
    }

    static JsonNode tree(Object value) {
        return JSON.valueToTree(value);
    }

    /// Returns a `MissingNode` unless the text is exactly one JSON value.
    static JsonNode parse(String text) {
        try {
            return JSON.readTree(text);
        } catch (JsonProcessingException _) {
            return MissingNode.getInstance();
        }
    }

    /// Equal values give equal text, whatever the order of their fields.
    static String canonical(JsonNode value) {
        try {
            return JSON.writer().with(JsonNodeFeature.WRITE_PROPERTIES_SORTED).writeValueAsString(value);
        } catch (JsonProcessingException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// Accepts 3.0, because some languages read every number as a float.
    static boolean isInteger(JsonNode value) {
        return value.canConvertToExactIntegral() && value.canConvertToLong();
    }

    /// Truncates a value for use in a message.
    static String shown(Object value) {
        String text = value.toString();
        return text.length() <= SHOWN ? text : text.substring(0, SHOWN - 1) + "…";
    }
}
