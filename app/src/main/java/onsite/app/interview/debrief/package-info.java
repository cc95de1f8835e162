/// The debrief of a finished mock round: its result, what a reader gets, what to practice next, and going back to a
/// moment.
///
/// Start with [RoundDebriefs], which opens it for any page. [RoundSubjects] puts the round together for a reader, from
/// each exercise's [ExerciseTimeline]. [JudgeTools] lets the coach run code, and [RoundFork] copies a round for a
/// retry.
@NullMarked
package onsite.app.interview.debrief;

import org.jspecify.annotations.NullMarked;
