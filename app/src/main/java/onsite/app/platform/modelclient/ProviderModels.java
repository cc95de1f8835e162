package onsite.app.platform.modelclient;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.langchain4j.http.client.HttpClientBuilder;
import dev.langchain4j.model.anthropic.AnthropicStreamingChatModel;
import dev.langchain4j.model.chat.StreamingChatModel;
import dev.langchain4j.model.googleai.GeminiThinkingConfig;
import dev.langchain4j.model.googleai.GoogleAiGeminiStreamingChatModel;
import dev.langchain4j.model.ollama.OllamaStreamingChatModel;
import dev.langchain4j.model.openai.OpenAiStreamingChatModel;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Map;

/// Configures LangChain4j's client for one request. Each keeps the model's thoughts and their signatures apart from its
/// words, and sends them back with a tool's result, as providers require.
record ProviderModels(LlmEndpoint server, ModelProfile profile, ModelRequest request) {

    /// The least that every Gemini 2.5 model takes.
    private static final int GEMINI_THINKING_TOKENS = 512;

    StreamingChatModel on(HttpClientBuilder http) {
        return switch (profile.kind()) {
            case OPENAI, LLAMA_CPP -> openAi(http);
            case OLLAMA -> ollama(http);
            case ANTHROPIC -> anthropic(http);
            case GEMINI -> gemini(http);
        };
    }

    /// Sets the fields of a request's body that LangChain4j has no option for.
    void amend(ObjectNode body) {
        if (profile.needs(Workaround.NO_STREAM) && body.has("stream_options")) {
            body.put("stream", false).remove("stream_options");
        }
        // gpt-oss ignores `false`, and only takes a level.
        if (body.has("think") && server.model().contains("gpt-oss")) {
            body.put("think", "low");
        }
    }

    private boolean limitsReasoning() {
        return request.isUrgent() && !profile.needs(Workaround.NO_REASONING_LIMIT);
    }

    private StreamingChatModel openAi(HttpClientBuilder http) {
        var model = OpenAiStreamingChatModel.builder()
                .httpClientBuilder(http)
                .baseUrl(server.address().toString())
                .customHeaders(ProviderHttp.headers(server, ""))
                .modelName(server.model())
                .returnThinking(true)
                .sendThinking(!profile.needs(Workaround.NO_THOUGHTS_BACK))
                .accumulateToolCallId(false); // some servers repeat it in each chunk
        Integer tokens = profile.needs(Workaround.NO_TOKEN_LIMIT)
                ? null
                : request.limits().tokensMax();
        if (profile.needs(Workaround.MAX_COMPLETION_TOKENS)) {
            model.maxCompletionTokens(tokens);
        } else {
            model.maxTokens(tokens);
        }
        if (limitsReasoning()) {
            model.reasoningEffort(profile.needs(Workaround.LOW_REASONING) ? "low" : "none");
            if (profile.kind() == ServerKind.LLAMA_CPP) {
                model.customParameters(Map.of("chat_template_kwargs", Map.of("enable_thinking", false)));
            }
        }
        return model.build();
    }

    private StreamingChatModel ollama(HttpClientBuilder http) {
        return OllamaStreamingChatModel.builder()
                .httpClientBuilder(http)
                .baseUrl(server.address().toString().replaceFirst("/v1$", ""))
                .customHeaders(ProviderHttp.headers(server, ""))
                .modelName(server.model())
                .numPredict(request.limits().tokensMax())
                .numCtx(request.contextTokens(profile))
                .truncate(false)
                .think(limitsReasoning() ? false : null)
                .returnThinking(true)
                .build();
    }

    private StreamingChatModel anthropic(HttpClientBuilder http) {
        return AnthropicStreamingChatModel.builder()
                .httpClientBuilder(http)
                .baseUrl(server.address().toString())
                .apiKey(requiredKey())
                .modelName(server.model())
                .maxTokens(request.limits().tokensMax())
                .customParameters(limitsReasoning() ? Map.of("output_config", Map.of("effort", "low")) : Map.of())
                .cacheSystemMessages(true)
                .cacheTools(true)
                .returnThinking(true)
                .sendThinking(true)
                .build();
    }

    private StreamingChatModel gemini(HttpClientBuilder http) {
        var thinking = profile.needs(Workaround.LOW_REASONING)
                ? GeminiThinkingConfig.builder().thinkingBudget(GEMINI_THINKING_TOKENS)
                : GeminiThinkingConfig.builder().thinkingLevel("low");
        return GoogleAiGeminiStreamingChatModel.builder()
                .httpClientBuilder(http)
                .baseUrl(server.address().toString().replaceFirst("/openai$", ""))
                .apiKey(requiredKey())
                .modelName(URLEncoder.encode(server.model().replaceFirst("^models/", ""), StandardCharsets.UTF_8))
                .maxOutputTokens(request.limits().tokensMax())
                .thinkingConfig(limitsReasoning() ? thinking.build() : null)
                .returnThinking(true)
                .sendThinking(true)
                .build();
    }

    /// LangChain4j throws without a key, but the provider's refusal explains more.
    private String requiredKey() {
        return server.key().isEmpty() ? "none" : server.key();
    }
}
