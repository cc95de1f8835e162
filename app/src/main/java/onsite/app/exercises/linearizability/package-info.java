/// The CLI's linearizability checker for histories of concurrent operations.
///
/// In: a file with one JSON object per line. Out: whether the history is linearizable, and the offending operations if
/// it isn't. `onsite.linearizability` does the checking.
@NullMarked
package onsite.app.exercises.linearizability;

import org.jspecify.annotations.NullMarked;
