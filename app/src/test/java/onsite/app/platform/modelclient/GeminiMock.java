package onsite.app.platform.modelclient;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.sun.net.httpserver.HttpExchange;
import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Google Gemini's model list. Follows ai.google.dev/gemini-api/docs/openai, and issue reports: a wrong key is a 400.
///
/// Guesses: the list's shape, its lack of paging and its errors.
final class GeminiMock extends HostedProviderMock {
    private static final List<String> OTHERS = List.of(
            "gemini-embedding-001",
            "gemini-2.5-flash-preview-tts",
            "gemini-2.5-flash-native-audio-latest",
            "imagen-4.0-generate-001",
            "veo-3.0-generate-001",
            "aqa");

    GeminiMock() throws IOException {
        super("/v1beta/openai");
    }

    @Override
    List<String> chatModels() {
        return List.of("gemini-2.5-flash", "gemini-3.1-pro-preview", "gemini-3.5-flash");
    }

    @Override
    Answer models(HttpExchange exchange) {
        if (!KEY.equals(bearer(exchange))) return new Answer(400, wrongKey(bearer(exchange)));
        return new Answer(
                200,
                object(
                        "object",
                        "list",
                        "data",
                        Stream.concat(chatModels().stream(), OTHERS.stream())
                                .map(id -> object(
                                        "id",
                                        "models/" + id,
                                        "object",
                                        "model",
                                        "owned_by",
                                        "google",
                                        "display_name",
                                        id))
                                .toList()));
    }

    private static ObjectNode wrongKey(@Nullable String key) {
        return key == null
                ? error(400, "Missing or invalid Authorization header.")
                : error(
                        400,
                        "API key not valid. Please pass a valid API key.",
                        object(
                                "@type",
                                "type.googleapis.com/google.rpc.ErrorInfo",
                                "reason",
                                "API_KEY_INVALID",
                                "domain",
                                "googleapis.com"));
    }

    private static ObjectNode error(int code, String message, JsonNode... details) {
        ObjectNode error =
                object("code", code, "message", message, "status", code == 404 ? "NOT_FOUND" : "INVALID_ARGUMENT");
        if (details.length > 0) error.putArray("details").addAll(List.of(details));
        return object("error", error);
    }
}
