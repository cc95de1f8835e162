/// The language model, on any OpenAI-compatible server. It's optional.
///
/// [LanguageModelSettings] stores its address and key. A feature gets a [LanguageModelClient] from [ModelAccess], which
/// checks the person's consent, their daily limit, and whether [ModelChecks] has a pass for the model. It describes
/// an interview in an [onsite.rubrics.TurnRequest], and [ModelTurns] gets a checked decision, from this model or from
/// an app that holds the interview. The feature stores it with the message, so no page load waits for a model.
///
/// A [ChatRequest] speaks the server's [Dialect]. When it fails, [Retries] decides whether to repeat it, and
/// [ProviderErrors] explains why it failed. [ModelTurns] also rests a model that keeps failing. [ChatStream] assembles
/// a reply that arrives in pieces.
///
/// [RecognizerSettings] and [RecognizerClient] do the same for a server that transcribes speech.
@NullMarked
package onsite.app.platform.modelclient;

import org.jspecify.annotations.NullMarked;
