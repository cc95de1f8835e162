package onsite.app.platform.modelclient;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import onsite.app.platform.text.Json;

/// Assembles one streamed reply into the response that the server would have sent without streaming.
///
/// OpenAI's protocol sends server-sent events: each `data:` line has a `delta`, one has a `finish_reason`, and the last
/// may have the `usage`. Ollama sends a JSON object on each line, and the last one is `done`. Both report a late error
/// as a chunk with an `error`.
final class ChatStream {

    private static final String DATA = "data:";

    private final Consumer<String> soFar;
    private final StringBuilder content = new StringBuilder();

    /// The latest value of each of the chunks' fields, such as the usage.
    private final ObjectNode fields = Json.MAPPER.createObjectNode();

    private boolean hasBegun;
    private boolean lostChunk;
    private String finish = "";
    private String shown = "";
    private Optional<ProviderResponse> error = Optional.empty();

    /// @param soFar gets the text without thoughts, whenever it changes
    ChatStream(Consumer<String> soFar) {
        this.soFar = soFar;
    }

    /// Reads the next line of a response.
    ///
    /// @return false if it isn't part of a stream
    boolean accept(String line) {
        boolean isEvent = line.startsWith(DATA);
        String data = (isEvent ? line.substring(DATA.length()) : line).strip();
        if (!data.startsWith("{")) {
            return isEvent || hasBegun; // `[DONE]`, a comment, or the gap between two events
        }
        JsonNode chunk = parse(data);
        if (!isEvent && !hasBegun && !chunk.has("done")) {
            return false;
        }
        hasBegun = true;
        lostChunk |= chunk.isMissingNode();
        var response = new ProviderResponse(200, Map.of(), data);
        if (response.status() != 200) {
            error = Optional.of(response);
        } else {
            add(chunk);
        }
        return true;
    }

    private static JsonNode parse(String data) {
        try {
            return Json.MAPPER.readTree(data);
        } catch (IOException _) {
            return MissingNode.getInstance();
        }
    }

    private void add(JsonNode chunk) {
        chunk.propertyStream()
                .filter(field -> !field.getValue().isNull())
                .forEach(field -> fields.set(field.getKey(), field.getValue()));
        if (finish.isEmpty()) {
            finish = chunk.path("done").asBoolean()
                    ? chunk.path("done_reason").asText("stop")
                    : chunk.at("/choices/0/finish_reason").asText("");
        }
        String piece =
                ChatCompletion.text(chunk.at(chunk.has("done") ? "/message/content" : "/choices/0/delta/content"));
        content.append(piece);
        if (piece.chars().anyMatch(Character::isWhitespace)) {
            showFinishedWords();
        }
    }

    /// An unfinished word could be the start of the key, or of a tag such as `<think>`.
    private void showFinishedWords() {
        int end = content.length();
        while (!Character.isWhitespace(content.charAt(end - 1))) {
            end--;
        }
        String text = ChatCompletion.withoutThoughts(content.substring(0, end)).stripLeading();
        if (!text.equals(shown)) {
            shown = text;
            soFar.accept(text);
        }
    }

    boolean hasBegun() {
        return hasBegun;
    }

    /// The error that came after a part of the reply. An earlier one is a [#response] like any other, and may be
    /// retried.
    Optional<ProviderResponse> lateError() {
        return error.filter(_ -> !content.isEmpty());
    }

    /// Empty if the stream ended before the reply did.
    Optional<ProviderResponse> response() {
        if (error.isPresent() || finish.isEmpty() || lostChunk) {
            return error;
        }
        ObjectNode reply = fields.has("done")
                ? fields
                : fields.putArray("choices").addObject().put("finish_reason", finish);
        reply.putObject("message").put("content", content.toString());
        return Optional.of(new ProviderResponse(200, Map.of(), fields.toString()));
    }
}
