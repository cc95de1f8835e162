/// A linearizability checker: decides whether a history of concurrent operations has a sequential order that explains
/// every result.
///
/// In: a [History], recorded by a [HistoryRecorder], and a [SequentialModel] of the object, such as [QueueModel]. Out:
/// a [LinearizabilityResult] from [Linearizability], with a short counterexample for a violation
/// ([CounterexampleShrinker]). Nothing here reads files or clocks.
///
/// To add an object, implement [SequentialModel].
@NullMarked
package onsite.linearizability;

import org.jspecify.annotations.NullMarked;
