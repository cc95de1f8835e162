/// Assisted rounds: an hour of AI-assisted coding in an unfamiliar codebase, in the browser or the candidate's editor.
///
/// In: the candidate's actions, which [Moves] appends to the event log of a [Round]. The [Assistant] picks scripted
/// proposals, and [ModelAssistant] prompts the candidate's own language model. Out: a [Replay] of every change against
/// the hidden tests, the [Decision] on each proposal, and the [Debrief].
///
/// Until the debrief, no page or command may show a proposal's id or verdict, the round's seed, or anything about
/// hidden tests. `onsite.codebase.assisted` loads exercises and runs their tests.
@NullMarked
package onsite.app.assisted;

import org.jspecify.annotations.NullMarked;
