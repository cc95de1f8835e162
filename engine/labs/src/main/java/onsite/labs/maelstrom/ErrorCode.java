package onsite.labs.maelstrom;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/// The protocol's errors. A definite one promises that the request had no effect and never will.
/// Codes that aren't listed here are indefinite.
enum ErrorCode {
    TIMEOUT(0, false),
    NODE_NOT_FOUND(1, true),
    NOT_SUPPORTED(10, true),
    TEMPORARILY_UNAVAILABLE(11, true),
    MALFORMED_REQUEST(12, true),
    CRASH(13, false),
    ABORT(14, true),
    KEY_DOES_NOT_EXIST(20, true),
    KEY_ALREADY_EXISTS(21, true),
    PRECONDITION_FAILED(22, true),
    TXN_CONFLICT(30, true);

    private final int code;
    private final boolean definite;

    ErrorCode(int code, boolean definite) {
        this.code = code;
        this.definite = definite;
    }

    static Optional<ErrorCode> in(JsonNode body) {
        JsonNode code = body.path("code");
        return body.path("type").asText().equals("error") && MessageJson.isInteger(code)
                ? Stream.of(values()).filter(it -> it.code == code.asLong()).findAny()
                : Optional.empty();
    }

    boolean isDefinite() {
        return definite;
    }

    ObjectNode body(String text) {
        return MessageJson.of("error").put("code", code).put("text", text);
    }

    /// Such as `error 10 (not-supported)`.
    String label() {
        return "error %d (%s)".formatted(code, name().toLowerCase(Locale.ROOT).replace('_', '-'));
    }
}
