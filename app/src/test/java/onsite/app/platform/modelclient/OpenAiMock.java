package onsite.app.platform.modelclient;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.sun.net.httpserver.HttpExchange;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import onsite.sql.Answer;
import org.jspecify.annotations.Nullable;

/// OpenAI. Follows api-reference/chat, api-reference/models, guides/reasoning and guides/structured-outputs at
/// platform.openai.com/docs, as issue reports quote them.
///
/// Guesses: the order of the checks; the wording for keys, ranges, unknown names and schemas; that a model that
/// doesn't reason calls `reasoning_effort` unrecognized; and that all non-chat models get the same 404.
final class OpenAiMock extends HostedProviderMock {
    static final String RESPONSES_ONLY = "gpt-5-pro";
    /// Each reasoning model's efforts, with its default first.
    private static final Map<String, List<String>> EFFORTS = Map.of(
            "gpt-5-mini",
            List.of("medium", "minimal", "low", "high"),
            "gpt-5.1",
            List.of("none", "low", "medium", "high"),
            "o4-mini",
            List.of("medium", "low", "high"));
    private static final List<String> OTHERS = List.of(
            "text-embedding-3-small",
            "whisper-1",
            "tts-1",
            "gpt-image-1",
            "gpt-4o-mini-tts",
            "gpt-4o-transcribe",
            "gpt-realtime",
            "omni-moderation-latest",
            RESPONSES_ONLY);
    private static final List<String> KNOWN = List.of("""
            model messages max_tokens max_completion_tokens reasoning_effort response_format temperature top_p n stop
            stream stream_options seed user store metadata tools tool_choice parallel_tool_calls frequency_penalty
            presence_penalty logit_bias logprobs top_logprobs modalities audio prediction service_tier verbosity
            prompt_cache_key prompt_cache_retention safety_identifier web_search_options""".split("\\s+"));

    OpenAiMock() throws IOException {
        super("/v1");
    }

    @Override
    List<String> chatModels() {
        return List.of("gpt-4.1-mini", "gpt-5-mini", "gpt-5.1", "o4-mini");
    }

    @Override
    Answer models(HttpExchange exchange) {
        if (!KEY.equals(bearer(exchange))) return wrongKey(bearer(exchange));
        return new Answer(
                200,
                object(
                        "object",
                        "list",
                        "data",
                        Stream.concat(OTHERS.stream(), chatModels().stream())
                                .map(id -> object(
                                        "id", id, "object", "model", "created", 1750000000, "owned_by", "system"))
                                .toList()));
    }

    @Override
    Answer chat(@Nullable String key, JsonNode request) {
        if (!KEY.equals(key)) return wrongKey(key);
        if (!request.isObject()) return bad(null, null, "We could not parse the JSON body of your request.");
        if (!request.hasNonNull("model")) return bad(null, null, "you must provide a model parameter");
        String model = request.path("model").asText();
        if (model.equals(RESPONSES_ONLY))
            return error(
                    404, "model", null, "This model is only supported in v1/responses and not in v1/chat/completions.");
        if (OTHERS.contains(model))
            return error(
                    404,
                    "model",
                    null,
                    "This is not a chat model and thus not "
                            + "supported in the v1/chat/completions endpoint. Did you mean to use v1/completions?");
        if (!chatModels().contains(model))
            return error(
                    404,
                    null,
                    "model_not_found",
                    "The model `" + model + "` does not exist or you do not have access to it.");
        if (request.path("messages").isEmpty()) return missing("messages");
        boolean reasons = EFFORTS.containsKey(model);
        for (var field : request.properties()) {
            String name = field.getKey();
            if (KNOWN.contains(name) && (reasons || !name.equals("reasoning_effort"))) continue;
            return reasons
                    ? bad(name, "unknown_parameter", "Unknown parameter: '" + name + "'.")
                    : bad(null, null, "Unrecognized request argument supplied: " + name);
        }
        if (request.hasNonNull("stream_options") && !request.path("stream").asBoolean())
            return bad(
                    "stream_options", null, "The 'stream_options' parameter is only allowed when 'stream' is enabled.");
        if (request.hasNonNull("max_tokens") && request.hasNonNull("max_completion_tokens"))
            return bad(
                    "max_tokens",
                    "invalid_parameter_combination",
                    "Setting 'max_tokens' and 'max_completion_tokens' at the same time is not supported.");
        if (reasons && request.has("max_tokens"))
            return bad(
                    "max_tokens",
                    "unsupported_parameter",
                    "Unsupported "
                            + "parameter: 'max_tokens' is not supported with this model. Use 'max_completion_tokens' instead.");
        int most = !reasons ? 32768 : model.equals("o4-mini") ? 100000 : 128000;
        for (String name : List.of("max_tokens", "max_completion_tokens"))
            if (outside(request.path(name), 1, most))
                return bad(name, "invalid_value", "Invalid '" + name + "': expected a value from 1 to " + most + ".");
        JsonNode temperature = request.path("temperature");
        if (outside(temperature, 0, 2))
            return bad("temperature", "invalid_value", "Invalid 'temperature': expected a value from 0 to 2.");
        if (reasons) {
            List<String> efforts = EFFORTS.getOrDefault(model, List.of());
            String effort = request.has("reasoning_effort")
                    ? request.get("reasoning_effort").asText()
                    : efforts.get(0);
            if (!efforts.contains(effort))
                return unsupported(
                        "reasoning_effort",
                        "'" + effort + "'",
                        "Supported values are: '" + String.join("', '", efforts) + "'.");
            if (!effort.equals("none") && outside(temperature, 1, 1))
                return unsupported("temperature", temperature, "Only the default (1) value is supported.");
        }
        Answer refusal = MockFormatRules.openAiRefusal(request);
        if (refusal != null) return refusal;
        ObjectNode reply = completion("chatcmpl-mock", model, true);
        reply.withObject("/usage/completion_tokens_details").put("reasoning_tokens", 0);
        reply.withObject("/choices/0/message").putNull("refusal");
        return new Answer(200, reply);
    }

    private static Answer wrongKey(@Nullable String key) {
        return key == null
                ? error(401, null, null, "You didn't provide an API key.")
                : error(401, null, "invalid_api_key", "Incorrect API key provided: ********.");
    }

    static Answer missing(String param) {
        return bad(param, "missing_required_parameter", "Missing required parameter: '" + param + "'.");
    }

    private static Answer unsupported(String param, Object value, String advice) {
        return bad(
                param,
                "unsupported_value",
                "Unsupported value: '" + param + "' does not support " + value + " with this model. " + advice);
    }

    static Answer bad(@Nullable String param, @Nullable String code, String message) {
        return error(400, param, code, message);
    }

    private static Answer error(int status, @Nullable String param, @Nullable String code, String message) {
        return new Answer(
                status,
                object(
                        "error",
                        object("message", message, "type", "invalid_request_error", "param", param, "code", code)));
    }
}
