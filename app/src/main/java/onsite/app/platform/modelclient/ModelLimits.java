package onsite.app.platform.modelclient;

import java.time.Duration;

/// @param patience the timeout for a whole reply, including retries
/// @param tokensMax the limit for a reply, including the model's thoughts
/// @param contextTokens the context to ask Ollama for, unless a request needs more
public record ModelLimits(Duration patience, int tokensMax, int contextTokens) {

    /// A reasoning model's thoughts often take a few thousand tokens, and a reading needs the whole context.
    static final ModelLimits USUAL = new ModelLimits(Duration.ofSeconds(45), 8_000, 16_384);

    ModelLimits withPatience(Duration other) {
        return new ModelLimits(other, tokensMax, contextTokens);
    }
}
