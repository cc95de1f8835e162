/// The language model, from OpenAI, Anthropic, Gemini, Ollama or any OpenAI-compatible server. It's optional.
///
/// [LanguageModelSettings] stores its address and key. A feature gets a [LanguageModelClient] from [ModelAccess], which
/// checks the person's consent, their daily limit, and whether [ModelChecks] has a pass for the model.
/// [InterviewerTurns] has it interview in the background, so no page load waits for a model.
///
/// LangChain4j speaks the protocols. [ProviderModels] configures it for a [ModelRequest], and [ChatTransport] gives it
/// our HTTP client. A [ChatAttempt] checks the reply, and [ProviderErrors] explains a failure. The [ModelProfile] has
/// what Onsite found out about the model, such as each [Workaround] that its server needs.
///
/// [RecognizerSettings] and [RecognizerClient] do the same for a server that transcribes speech.
@NullMarked
package onsite.app.platform.modelclient;

import org.jspecify.annotations.NullMarked;
