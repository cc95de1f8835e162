/// Schedules reviews of cards and problems with FSRS-6, a spaced repetition algorithm.
///
/// In: a [Memory] (or none), a [Rating] and an instant. Out: the state after that review, and when it's due.
/// [MemoryModel] has the formulas, and [Scheduler] the learning steps. [StudyDay] decides which day an instant belongs
/// to.
///
/// Rejects weights outside the published bounds. If a clock was set back, the review counts as if no time had passed.
@NullMarked
package onsite.coach.memory;

import org.jspecify.annotations.NullMarked;
