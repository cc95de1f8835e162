package onsite.app.platform.modelclient;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.sun.net.httpserver.HttpExchange;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Google Gemini. Follows ai.google.dev/gemini-api/docs/openai and /thinking, and issue reports for the errors: a
/// wrong key is a 400, unknown parameters are refused, and a chat error comes inside a JSON array.
///
/// Guesses: the model list's shape, its lack of paging and its errors; the refusal of both token limits together;
/// that any JSON schema is accepted, strict or not; the cached tokens; and the errors for models and ranges. Each
/// model's efforts are taken from reports about the native API. The compatible one may map them to other levels.
final class GeminiMock extends HostedProviderMock {
    private static final List<String> EFFORTS = List.of("high", "low", "medium", "minimal", "none");
    private static final Map<String, List<String>> REFUSED_EFFORTS = Map.of(
            "gemini-2.5-flash",
            List.of(),
            "gemini-3.5-flash",
            List.of("none"),
            "gemini-3.8-flash",
            List.of("none", "minimal"),
            "gemini-3.1-pro-preview",
            List.of("none", "minimal"));
    private static final List<String> OTHERS = List.of(
            "gemini-embedding-001",
            "gemini-2.5-flash-preview-tts",
            "gemini-2.5-flash-native-audio-latest",
            "imagen-4.0-generate-001",
            "veo-3.0-generate-001",
            "aqa");
    private static final List<String> KNOWN = List.of("""
            model messages max_tokens max_completion_tokens reasoning_effort response_format temperature top_p n stop
            stream stream_options tools tool_choice parallel_tool_calls presence_penalty user modalities audio
            service_tier extra_body""".split("\\s+"));

    GeminiMock() throws IOException {
        super("/v1beta/openai");
    }

    @Override
    List<String> chatModels() {
        return REFUSED_EFFORTS.keySet().stream().sorted().toList();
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

    @Override
    Answer chat(@Nullable String key, JsonNode request) {
        if (!KEY.equals(key)) return new Answer(400, List.of(wrongKey(key)));
        if (!request.isObject()) return bad("Invalid JSON payload received.");
        List<String> unknown = request.propertyStream()
                .map(Map.Entry::getKey)
                .filter(name -> !KNOWN.contains(name))
                .map(name -> "Invalid JSON payload received. Unknown name \"" + name + "\": Cannot find field.")
                .toList();
        if (!unknown.isEmpty())
            return bad(
                    String.join("\n", unknown),
                    object(
                            "@type",
                            "type.googleapis.com/google.rpc.BadRequest",
                            "fieldViolations",
                            unknown.stream()
                                    .map(text -> object("description", text))
                                    .toList()));
        if (!request.hasNonNull("model")) return bad("model is not specified");
        String model = request.path("model").asText().replaceFirst("^models/", "");
        if (!chatModels().contains(model))
            return new Answer(
                    404,
                    List.of(
                            error(
                                    404,
                                    "models/" + model
                                            + " is not found for API version v1beta, or is not supported for generateContent.")));
        if (request.path("messages")
                .valueStream()
                .allMatch(m -> m.path("role").asText().matches("system|developer")))
            return bad("* GenerateContentRequest.contents: contents is not specified\n");
        if (request.hasNonNull("max_tokens") && request.hasNonNull("max_completion_tokens"))
            return bad("max_tokens and max_completion_tokens cannot both be set");
        if (Stream.of("max_tokens", "max_completion_tokens").anyMatch(name -> outside(request.path(name), 1, 1e9)))
            return bad("max_output_tokens must be positive.");
        if (outside(request.path("temperature"), 0, 2)) return bad("temperature must be in the range [0.0, 2.0].");
        if (request.hasNonNull("reasoning_effort")) {
            String effort = request.get("reasoning_effort").asText();
            if (!EFFORTS.contains(effort))
                return bad("Invalid reasoning_effort: " + effort + ". Valid values are: " + String.join(", ", EFFORTS));
            if (REFUSED_EFFORTS.getOrDefault(model, List.of()).contains(effort))
                return bad(
                        effort.equals("none")
                                ? "Budget 0 is invalid. This model only works in thinking mode."
                                : "Thinking level MINIMAL is not supported for this model. Please retry with other thinking level.");
        }
        String type = request.at("/response_format/type").asText();
        if (request.hasNonNull("response_format") && !type.matches("text|json_object|json_schema"))
            return bad("Invalid response_format type: " + type);
        return new Answer(200, completion("mock", request.path("model").asText(), true));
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

    private static Answer bad(String message, JsonNode... details) {
        return new Answer(400, List.of(error(400, message, details)));
    }

    private static ObjectNode error(int code, String message, JsonNode... details) {
        ObjectNode error =
                object("code", code, "message", message, "status", code == 404 ? "NOT_FOUND" : "INVALID_ARGUMENT");
        if (details.length > 0) error.putArray("details").addAll(List.of(details));
        return object("error", error);
    }
}
