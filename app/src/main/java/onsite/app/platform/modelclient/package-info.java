/// The candidate's own language model, on any OpenAI-compatible server. It's optional.
///
/// [LanguageModelSettings] stores its address and key, [LanguageModelClient] is the client, and [ExamRecord] remembers
/// whether it may read answers. A feature describes an interview in an [onsite.rubrics.TurnRequest], and [ModelTurns]
/// gets a checked decision, from this model or from an app that holds the interview. The feature stores it with the
/// message, so no page load waits for a model.
///
/// When a request fails, [RetryPolicy] decides whether to repeat it, and [ProviderErrors] explains why it failed.
/// [ModelTurns] also rests a model that keeps failing.
@NullMarked
package onsite.app.platform.modelclient;

import org.jspecify.annotations.NullMarked;
