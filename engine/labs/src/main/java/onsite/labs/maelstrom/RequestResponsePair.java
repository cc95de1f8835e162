package onsite.labs.maelstrom;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;

/// A client's request and its response.
///
/// @param response a `MissingNode` after a timeout
/// @param call the position of its start among all starts and ends
/// @param startNanos since the run began
record RequestResponsePair(
        int client,
        String node,
        JsonNode request,
        JsonNode response,
        int call,
        int end,
        long startNanos,
        long endNanos) {
    enum Outcome {
        OK,
        FAILED,
        INDEFINITE
    }

    String type() {
        return request.path("type").asText();
    }

    boolean timedOut() {
        return response.isMissingNode();
    }

    boolean isOk() {
        return !timedOut() && !response.path("type").asText().equals("error");
    }

    boolean got(ErrorCode error) {
        return ErrorCode.in(response).equals(Optional.of(error));
    }

    Outcome outcome() {
        if (isOk()) {
            return Outcome.OK;
        }
        return ErrorCode.in(response).filter(ErrorCode::isDefinite).isPresent() ? Outcome.FAILED : Outcome.INDEFINITE;
    }

    /// Returns a required field of the response.
    JsonNode field(String name) {
        if (!response.has(name)) {
            throw wrong("%s's %s_ok has no \"%s\".".formatted(node, type(), name));
        }
        return response.path(name);
    }

    long integer(JsonNode value) {
        require(MessageJson.isInteger(value), value, "an integer");
        return value.asLong();
    }

    /// Returns the value if it's a JSON array, or null, which is how Go writes an empty slice. Otherwise, aborts
    /// the run.
    JsonNode list(JsonNode value) {
        require(value.isArray() || value.isNull(), value, "a list");
        return value;
    }

    JsonNode map(JsonNode value) {
        require(value.isObject() || value.isNull(), value, "an object");
        return value;
    }

    void require(boolean fits, JsonNode value, String expected) {
        if (!fits) {
            throw wrong(
                    "%s's %s_ok has %s where %s belongs.".formatted(node, type(), MessageJson.shown(value), expected));
        }
    }

    RunAbortedException wrong(String sentence) {
        return new RunAbortedException(RunVerdict.invalid(sentence, line()));
    }

    /// Such as `n1 didn't answer read within 5 s`, for a request that didn't succeed.
    String failure() {
        return timedOut()
                ? "%s didn't answer %s within %d s"
                        .formatted(
                                node,
                                type(),
                                Duration.ofNanos(endNanos - startNanos).toSeconds())
                : "%s answered %s with %s"
                        .formatted(
                                node,
                                type(),
                                ErrorCode.in(response).map(ErrorCode::label).orElse("an error"));
    }

    /// Formats it as a line of evidence.
    String line() {
        return String.format(
                Locale.ROOT,
                "%.3f to %.3f s, client %d to %s: %s → %s",
                startNanos / 1e9,
                endNanos / 1e9,
                client,
                node,
                MessageJson.shown(request),
                timedOut() ? "no answer" : MessageJson.shown(response));
    }
}
