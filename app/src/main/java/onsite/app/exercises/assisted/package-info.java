/// Assisted rounds: an hour of AI-assisted coding in an unfamiliar codebase, in the browser or the candidate's editor.
///
/// In: the candidate's actions, which [AssistedActions] appends to the event log of a
/// [onsite.codebase.assisted.round.AssistedRound]. The [ScriptedAssistant] picks scripted proposals, and
/// [LlmAssistantPrompt] prompts the candidate's own language model. Out: a
/// [onsite.codebase.assisted.round.HiddenTestReplay] of every change against the hidden tests, the
/// [onsite.codebase.assisted.round.ProposalDecision] on each proposal, and the [AssistedDebrief].
///
/// A request gets a scripted proposal only if [AssistantRequestClassifier] is sure. Otherwise, the assistant lists the
/// stage's prepared requests.
///
/// Until the debrief, no page or command may show a proposal's id or verdict, the round's seed, or anything about
/// hidden tests. `onsite.codebase.assisted` loads exercises and runs their tests.
@NullMarked
package onsite.app.exercises.assisted;

import org.jspecify.annotations.NullMarked;
