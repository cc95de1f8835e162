package onsite.labs.maelstrom;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// A `read`, `write` or `cas` for a key-value service. Keys and values are canonical JSON.
record StoreRequest(JsonNode body) {
    private static final int ENTRY_BYTES = 150;

    /// The required fields of each request type.
    static final Map<String, List<String>> FIELDS =
            Map.of("read", List.of("key"), "write", List.of("key", "value"), "cas", List.of("key", "from", "to"));

    /// @param written the key's new value; empty if the request doesn't write
    record Effect(ObjectNode response, Optional<String> written) {}

    String key() {
        return text("key");
    }

    /// @param value empty if the key doesn't exist
    Effect on(Optional<String> value) {
        String type = body.path("type").asText();
        if (type.equals("write")) {
            return new Effect(MessageJson.of("write_ok"), Optional.of(text("value")));
        }
        boolean creates =
                type.equals("cas") && body.path("create_if_not_exists").asBoolean();
        if (value.isEmpty() && !creates) {
            return new Effect(ErrorCode.KEY_DOES_NOT_EXIST.body("key does not exist"), Optional.empty());
        }
        if (type.equals("read")) {
            return new Effect(
                    MessageJson.of("read_ok").set("value", MessageJson.parse(value.orElseThrow())), Optional.empty());
        }
        if (value.isPresent() && !value.get().equals(text("from"))) {
            String text = "the value is %s, not %s"
                    .formatted(MessageJson.shown(value.get()), MessageJson.shown(text("from")));
            return new Effect(ErrorCode.PRECONDITION_FAILED.body(text), Optional.empty());
        }
        return new Effect(MessageJson.of("cas_ok"), Optional.of(text("to")));
    }

    /// Estimates how many more bytes a store needs after replacing one value with another.
    long growth(Optional<String> before, String after) {
        long added = after.length();
        return before.isPresent() ? added - before.get().length() : added + key().length() + ENTRY_BYTES;
    }

    private String text(String field) {
        return MessageJson.canonical(body.path(field));
    }
}
