package onsite.systems.chat;

import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.json.JsonMapper;

/// Everything that travels over the WebSocket: one JSON object per frame, such as `{"type": "read",
/// "conversation": "…", "seq": 7}`. A `seq` is a message's number in its conversation, from 1.
final class Protocol {
    /// A frame from a client.
    @JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "type")
    @JsonSubTypes({
        @JsonSubTypes.Type(value = Send.class, name = "send"),
        @JsonSubTypes.Type(value = Resume.class, name = "resume"),
        @JsonSubTypes.Type(value = Delivered.class, name = "delivered"),
        @JsonSubTypes.Type(value = Read.class, name = "read")
    })
    sealed interface Request {
        String conversation();
    }

    /// @param clientId an idempotency key that the client chooses
    record Send(String conversation, String clientId, String text) implements Request {}

    /// "I have everything up to `seq`. Continue after it."
    record Resume(String conversation, long seq) implements Request {}

    /// The device has every message up to `seq`.
    record Delivered(String conversation, long seq) implements Request {}

    /// The person has read every message up to `seq`.
    record Read(String conversation, long seq) implements Request {}

    /// A frame from a server.
    @JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "type")
    @JsonSubTypes({
        @JsonSubTypes.Type(value = Accepted.class, name = "accepted"),
        @JsonSubTypes.Type(value = Message.class, name = "message"),
        @JsonSubTypes.Type(value = DeliveredTo.class, name = "delivered"),
        @JsonSubTypes.Type(value = ReadBy.class, name = "read"),
        @JsonSubTypes.Type(value = Problem.class, name = "error")
    })
    sealed interface Reply {}

    /// The message is stored. The client can forget it.
    record Accepted(String clientId, long seq) implements Reply {}

    record Problem(String error) implements Reply {}

    /// An event for all members of a conversation. Servers also broadcast it to each other.
    sealed interface News extends Reply {
        String conversation();
    }

    record Message(String conversation, long seq, String from, String text) implements News {}

    record DeliveredTo(String conversation, long seq, String from) implements News {}

    record ReadBy(String conversation, long seq, String from) implements News {}

    private static final ObjectMapper JSON = JsonMapper.builder()
            .enable(DeserializationFeature.FAIL_ON_MISSING_CREATOR_PROPERTIES)
            .enable(DeserializationFeature.FAIL_ON_NULL_CREATOR_PROPERTIES)
            .enable(DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES)
            .build();

    private Protocol() {}

    /// @throws IllegalArgumentException with a sentence for the sender
    static <T> T parse(String text, Class<T> type) {
        try {
            return JSON.readValue(text, type);
        } catch (JsonMappingException e) {
            throw new IllegalArgumentException(
                    e.getPath().isEmpty()
                            ? "type must be send, resume, delivered or read."
                            : e.getPath().getFirst().getFieldName() + " is missing or isn't valid.",
                    e);
        } catch (JsonProcessingException e) {
            throw new IllegalArgumentException("Send a JSON object.", e);
        }
    }

    static String write(Object frame) {
        try {
            return JSON.writeValueAsString(frame);
        } catch (JsonProcessingException e) {
            throw new IllegalStateException(e);
        }
    }
}
