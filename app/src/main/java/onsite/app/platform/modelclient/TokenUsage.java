package onsite.app.platform.modelclient;

import dev.langchain4j.model.anthropic.AnthropicTokenUsage;
import dev.langchain4j.model.chat.response.ChatResponse;
import dev.langchain4j.model.googleai.GoogleAiGeminiTokenUsage;
import dev.langchain4j.model.openai.OpenAiTokenUsage;
import java.util.Locale;
import onsite.app.platform.store.Journal;
import onsite.exercise.text.HumanFormat;
import org.jspecify.annotations.Nullable;

/// What a language model's server reported for some requests. A count is 0 if the server doesn't say.
///
/// @param cached the part of `prompt` that the server didn't have to read again
/// @param reply includes the model's thoughts
public record TokenUsage(long requests, long prompt, long cached, long reply) {

    public static final TokenUsage NONE = new TokenUsage(0, 0, 0, 0);

    /// The tokens of one reply, without counting its request.
    static TokenUsage reportedIn(ChatResponse response) {
        var usage = response.tokenUsage();
        if (usage == null) {
            return NONE;
        }
        long prompt = count(usage.inputTokenCount());
        // Gemini only counts a model's thoughts in the total.
        long reply = Math.max(count(usage.outputTokenCount()), count(usage.totalTokenCount()) - prompt);
        return switch (usage) {
            case AnthropicTokenUsage it -> {
                long cached = count(it.cacheReadInputTokens());
                yield new TokenUsage(0, prompt + cached + count(it.cacheCreationInputTokens()), cached, reply);
            }
            case GoogleAiGeminiTokenUsage it -> new TokenUsage(0, prompt, count(it.cachedContentTokenCount()), reply);
            case OpenAiTokenUsage it
            when it.inputTokensDetails() != null ->
                new TokenUsage(0, prompt, count(it.inputTokensDetails().cachedTokens()), reply);
            default -> new TokenUsage(0, prompt, 0, reply);
        };
    }

    private static long count(@Nullable Integer reported) {
        return reported == null ? 0 : reported;
    }

    public long tokens() {
        return prompt + reply;
    }

    /// Such as `12 requests, 31,400 tokens (80% cached)`.
    public String words() {
        String counted = HumanFormat.count(requests, "request");
        if (tokens() == 0) {
            return counted;
        }
        return counted + ", " + String.format(Locale.ROOT, "%,d tokens", tokens())
                + (cached == 0 ? "" : " (" + 100 * cached / tokens() + "% cached)");
    }

    /// @param subject such as `round/ID`
    public static TokenUsage of(Journal journal, String subject) {
        return subject.isEmpty() ? NONE : new LanguageModelStore(journal.store()).usage(journal.person(), subject);
    }
}
