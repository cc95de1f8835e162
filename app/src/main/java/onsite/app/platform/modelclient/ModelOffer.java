package onsite.app.platform.modelclient;

/// What a page says about the language model before a round's clock starts. Once it's answered, it's [None].
public sealed interface ModelOffer {

    record None() implements ModelOffer {}

    /// There's no model.
    record Connect() implements ModelOffer {}

    /// The model hasn't passed the check.
    record Check(LlmEndpoint server, boolean failed) implements ModelOffer {}

    /// A member decides whether their words may go to the group's model.
    record Consent(LlmEndpoint server, boolean agrees, int dailyLimit) implements ModelOffer {}
}
