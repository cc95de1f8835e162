/// The interviewer, in every format of round.
///
/// With a language model, start at [Interviewer]. In: a [Briefing], the conversation, the clock, the work, and tools.
/// Out: the model's words, and whatever its tools do.
///
/// Without one, a round is guided. Nothing here reads what the candidate says:
///
/// - [Probes] has the prepared questions in turn, from a [Brief] and its [Agenda].
/// - [Narrator] has the words for what happens in any round, such as a verdict, a hint or a [WorkCheck].
/// - [CountedHelp] says which replies cost like a hint.
///
/// A [Transcript] knows its [Line]s by [Move] and [Topic], and never by their words.
///
/// Knows nothing about HTTP, storage or the sandbox.
@NullMarked
package onsite.interviewer;

import org.jspecify.annotations.NullMarked;
