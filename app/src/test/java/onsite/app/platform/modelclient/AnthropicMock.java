package onsite.app.platform.modelclient;

import com.fasterxml.jackson.databind.JsonNode;
import com.sun.net.httpserver.HttpExchange;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Anthropic. Follows docs.anthropic.com/en/api/openai-sdk and /en/api/models-list. The model list is the native
/// one, so it needs `x-api-key` and `anthropic-version`. Chat ignores `reasoning_effort` and unknown parameters,
/// caps `temperature` at 1, and reports no cached tokens. The documentation says that `response_format` is ignored,
/// but it is checked here as users have reported.
///
/// Guesses: the shape of chat errors and their wording for keys and ranges; that a bearer token still can't list
/// models (last reported in June 2026); that Opus 4.7 refuses even a `temperature` of 1; that both token limits may
/// be sent together; the exact refused schema keywords; and that a schema may have optional properties.
final class AnthropicMock extends HostedProviderMock {
    private static final List<String> NAMES = List.of("Claude Opus 4.7", "Claude Sonnet 4.6", "Claude Haiku 4.5");
    private static final List<String> REFUSED_KEYWORDS = List.of(
            "minimum",
            "maximum",
            "exclusiveMinimum",
            "exclusiveMaximum",
            "multipleOf",
            "minLength",
            "maxLength",
            "maxItems",
            "uniqueItems",
            "oneOf");

    AnthropicMock() throws IOException {
        super("/v1");
    }

    @Override
    List<String> chatModels() {
        return List.of("claude-opus-4-7", "claude-sonnet-4-6", "claude-haiku-4-5-20251001");
    }

    @Override
    Answer models(HttpExchange exchange) {
        String key = exchange.getRequestHeaders().getFirst("x-api-key");
        if (!KEY.equals(key))
            return listError(
                    401,
                    key != null
                            ? "invalid x-api-key"
                            : bearer(exchange) != null ? "Invalid bearer token" : "x-api-key header is required");
        if (!exchange.getRequestHeaders().containsKey("anthropic-version"))
            return listError(400, "anthropic-version: header is required");
        String limit = query(exchange, "limit", "20");
        if (!limit.matches("[1-9]\\d{0,2}|1000")) return listError(400, "limit: Input should be from 1 to 1000");
        List<String> all = chatModels();
        int after = all.indexOf(query(exchange, "after_id", ""));
        int before = all.indexOf(query(exchange, "before_id", ""));
        int from = before < 0 ? after + 1 : Math.max(0, before - Integer.parseInt(limit));
        int to = before < 0 ? Math.min(all.size(), from + Integer.parseInt(limit)) : before;
        List<?> data = all.subList(from, to).stream()
                .map(id -> object(
                        "type",
                        "model",
                        "id",
                        id,
                        "display_name",
                        NAMES.get(all.indexOf(id)),
                        "created_at",
                        "2025-10-15T00:00:00Z"))
                .toList();
        return new Answer(
                200,
                object(
                        "data",
                        data,
                        "has_more",
                        before < 0 ? to < all.size() : from > 0,
                        "first_id",
                        from < to ? all.get(from) : null,
                        "last_id",
                        from < to ? all.get(to - 1) : null));
    }

    @Override
    Answer chat(@Nullable String key, JsonNode request) {
        if (!KEY.equals(key)) return error(401, "authentication_error", "Invalid Anthropic API Key");
        if (!request.isObject()) return bad("The request body is not valid JSON");
        if (!request.hasNonNull("model")) return bad("model: Field required");
        String model = request.path("model").asText();
        if (!chatModels().contains(model)) return error(404, "not_found_error", "model: " + model);
        if (request.path("messages")
                .valueStream()
                .allMatch(m -> m.path("role").asText().matches("system|developer")))
            return bad("messages: at least one message is required");
        int most = model.contains("haiku") ? 64000 : 128000;
        if (outside(request.path("max_tokens"), 1, most) || outside(request.path("max_completion_tokens"), 1, most))
            return bad("max_tokens: Input should be from 1 to " + most);
        if (outside(request.path("n"), 1, 1)) return bad("n: Input should be 1");
        if (model.contains("opus") && request.hasNonNull("temperature"))
            return bad("`temperature` is deprecated for this model.");
        if (outside(request.path("temperature"), 0, Double.MAX_VALUE))
            return bad("temperature: Input should be greater than or equal to 0");
        String problem = request.hasNonNull("response_format") ? formatProblem(request.get("response_format")) : null;
        return problem != null
                ? bad("response_format." + problem)
                : new Answer(200, completion("msg_mock", model, false));
    }

    private static @Nullable String formatProblem(JsonNode format) {
        if (!format.path("type").asText().equals("json_schema")) return "type: Input should be 'json_schema'";
        for (String field : List.of("name", "schema", "strict"))
            if (!format.path("json_schema").has(field)) return "json_schema." + field + ": Field required";
        if (!format.at("/json_schema/strict").asBoolean()) return "json_schema.strict: Input should be True";
        for (JsonNode schema : MockFormatRules.schemas(format.at("/json_schema/schema"))) {
            String start = "json_schema.schema: For '" + schema.path("type").asText() + "' type, ";
            if (MockFormatRules.open(schema)) return start + "'additionalProperties' must be explicitly set to false";
            for (String word : REFUSED_KEYWORDS)
                if (schema.has(word)) return start + "property '" + word + "' is not supported";
            if (schema.path("minItems").asInt() > 1)
                return start + "'minItems' values other than 0 or 1 are not supported";
        }
        return null;
    }

    private static Answer listError(int status, String message) {
        String type = status == 401 ? "authentication_error" : "invalid_request_error";
        return new Answer(
                status,
                object("type", "error", "error", object("type", type, "message", message), "request_id", "req_mock"));
    }

    private static Answer bad(String message) {
        return error(400, "invalid_request_error", message);
    }

    private static Answer error(int status, @Nullable String code, String message) {
        return new Answer(
                status,
                object(
                        "error",
                        object("code", code, "message", message, "type", "invalid_request_error", "param", null)));
    }
}
