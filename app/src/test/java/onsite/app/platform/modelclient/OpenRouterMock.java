package onsite.app.platform.modelclient;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.sun.net.httpserver.HttpExchange;
import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// OpenRouter. Follows openrouter.ai/docs/models, /api-reference/overview and /use-cases/reasoning-tokens, and issue
/// reports for the errors. The model list is public, so it answers any key. It has only models that write text,
/// unless `output_modalities` asks for others. Chat drops parameters that are unknown or that a model lacks.
///
/// Guesses: each model's parameters and prices; the usage details; the errors for models, ranges, efforts and
/// `require_parameters`; that OpenAI's schema errors pass through; and that a model without `response_format`
/// ignores it instead of failing.
final class OpenRouterMock extends HostedProviderMock {
    private record Model(String id, List<String> outputs, List<String> parameters) {
        Model(String id, String outputs, String parameters) {
            this(id, List.of(outputs.split(" ")), List.of(parameters.split(" ")));
        }
    }

    private static final List<Model> MODELS = List.of(
            new Model("openai/gpt-4.1-mini", "text", "max_tokens temperature response_format structured_outputs"),
            new Model("openai/gpt-5-mini", "text", "max_tokens reasoning response_format structured_outputs"),
            new Model("anthropic/claude-sonnet-4", "text", "max_tokens temperature reasoning"),
            new Model("google/gemini-2.5-flash-image", "image text", "max_tokens temperature"),
            new Model("black-forest-labs/flux.2-pro", "image", "seed"),
            new Model("openai/text-embedding-3-small", "embeddings", "max_tokens"));

    OpenRouterMock() throws IOException {
        super("/api/v1");
    }

    @Override
    List<String> chatModels() {
        return MODELS.stream().limit(3).map(Model::id).toList();
    }

    @Override
    Answer models(HttpExchange exchange) {
        List<String> wanted =
                List.of(query(exchange, "output_modalities", "text").split(","));
        return new Answer(
                200,
                object(
                        "data",
                        MODELS.stream()
                                .filter(model -> wanted.contains("all")
                                        || model.outputs().stream().anyMatch(wanted::contains))
                                .map(model -> object(
                                        "id",
                                        model.id(),
                                        "canonical_slug",
                                        model.id(),
                                        "name",
                                        model.id(),
                                        "created",
                                        1750000000,
                                        "context_length",
                                        200000,
                                        "supported_parameters",
                                        model.parameters(),
                                        "architecture",
                                        object(
                                                "modality",
                                                "text->" + String.join("+", model.outputs()),
                                                "input_modalities",
                                                List.of("text"),
                                                "output_modalities",
                                                model.outputs()),
                                        "pricing",
                                        object("prompt", "0.0000004", "completion", "0.0000016")))
                                .toList()));
    }

    @Override
    Answer chat(@Nullable String key, JsonNode request) {
        if (!KEY.equals(key))
            return error(
                    401,
                    key == null
                            ? "No auth credentials found"
                            : key.startsWith("sk-or-") ? "User not found." : "Missing Authentication header");
        if (!request.isObject()) return error(400, "JSON parsing failed");
        String id = request.path("model").asText();
        Model model =
                MODELS.stream().filter(each -> each.id().equals(id)).findAny().orElse(null);
        if (model == null) return error(400, id + " is not a valid model ID");
        if (!model.outputs().contains("text")) return error(400, id + " cannot be used with chat/completions");
        if (request.path("messages").isEmpty()) return error(400, "Input required: specify \"prompt\" or \"messages\"");
        if (Stream.of("max_tokens", "max_completion_tokens").anyMatch(name -> outside(request.path(name), 1, 199999)))
            return error(400, "Expected max_tokens to be at least 1 and less than the context length");
        if (outside(request.path("temperature"), 0, 2)) return error(400, "Expected temperature to be from 0 to 2");
        String effort = request.path("reasoning_effort")
                .asText(request.at("/reasoning/effort").asText("medium"));
        if (!effort.matches("max|xhigh|high|medium|low|minimal|none"))
            return error(
                    400, "reasoning_effort: Invalid option: expected one of max|xhigh|high|medium|low|minimal|none");
        if (id.equals("openai/gpt-5-mini")
                && (effort.equals("none") || !request.at("/reasoning/enabled").asBoolean(true)))
            return error(400, "Reasoning is mandatory for this endpoint and cannot be disabled.");
        if (request.at("/provider/require_parameters").asBoolean())
            for (String name : List.of("temperature", "response_format", "reasoning", "reasoning_effort"))
                if (request.hasNonNull(name) && !model.parameters().contains(name.replace("_effort", "")))
                    return error(404, "No endpoints found that can handle the requested parameters.");
        boolean openAi = id.startsWith("openai/");
        Answer upstream = openAi ? MockFormatRules.openAiRefusal(request) : null;
        if (upstream != null)
            return new Answer(
                    400,
                    object(
                            "error",
                            object(
                                    "message",
                                    "Provider returned error",
                                    "code",
                                    400,
                                    "metadata",
                                    object("raw", upstream.body().toString(), "provider_name", "OpenAI"))));
        ObjectNode reply = completion("gen-mock", id, true)
                .put("provider", openAi ? "OpenAI" : id.startsWith("google/") ? "Google" : "Anthropic");
        reply.withObject("/usage")
                .put("cost", 0.0002)
                .putObject("completion_tokens_details")
                .put("reasoning_tokens", 0);
        reply.withObject("/choices/0").put("native_finish_reason", "stop");
        return new Answer(200, reply);
    }

    private static Answer error(int status, String message) {
        return new Answer(status, object("error", object("message", message, "code", status)));
    }
}
