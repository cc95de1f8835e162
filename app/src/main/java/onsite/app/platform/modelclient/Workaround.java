package onsite.app.platform.modelclient;

import java.util.Optional;
import java.util.stream.Stream;

/// A change to Onsite's requests that some servers need. The names are stored. After a refusal, Onsite tries the first
/// one that the refusal mentions.
enum Workaround {
    /// OpenAI's reasoning models refuse `max_tokens`, which is all that many other servers know.
    MAX_COMPLETION_TOKENS("max_completion_tokens"),
    /// OpenAI only streams some models to verified organizations, and some servers refuse `stream_options`.
    NO_STREAM("\\bstream(?:ing|_options)?\\b"),
    /// The chat templates of Gemma and older Mistral models have no such role.
    NO_SYSTEM_ROLE(
            "system\\W+(?:role|message|prompt)|not support\\W+system|roles must alternate|developer instruction"),
    /// DeepSeek needs the model's thoughts back with a tool's result, and Groq refuses them.
    NO_THOUGHTS_BACK("reasoning_content"),
    /// Some models can't stop reasoning, and Gemini 2.5 takes a budget instead of a level.
    LOW_REASONING("reasoning|thinking|effort"),
    /// LM Studio only takes a schema.
    NO_JSON_MODE("response_format|json[ _](?:object|mode)"),
    /// vLLM refuses a limit that doesn't fit into the context. It depends on the request, so it isn't remembered.
    NO_TOKEN_LIMIT("max_(?:completion_)?tokens|in the completion"),
    /// Models that don't reason refuse the limit, and many servers don't name the field that they refuse.
    NO_REASONING_LIMIT(""),
    /// The chat template opens the model's thoughts, so a reply starts with them, unmarked. Only a reply shows that.
    LATE_PREVIEW("(?!)");

    private final String refusal;

    Workaround(String refusal) {
        this.refusal = refusal;
    }

    /// Empty if no further one could help.
    static Optional<Workaround> after(ProviderResponse response, ModelRequest request, ModelProfile tried) {
        if (response.isOutOfCredit() || response.rejectsKey()) {
            return Optional.empty();
        }
        return Stream.of(values())
                .filter(each ->
                        !tried.needs(each) && each.mayHelp(response, request) && response.mentions(each.refusal))
                .findFirst();
    }

    private boolean mayHelp(ProviderResponse response, ModelRequest request) {
        return switch (this) {
            // llama.cpp reports a chat template's error with 500.
            case NO_SYSTEM_ROLE -> response.isBadRequest() || response.status() == 500;
            case LOW_REASONING, NO_REASONING_LIMIT ->
                response.isBadRequest() && request.isUrgent() && !response.exceedsContext();
            default -> response.isBadRequest();
        };
    }
}
