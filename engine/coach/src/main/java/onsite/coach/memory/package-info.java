/// Schedules reviews of cards and problems with FSRS-6, a spaced repetition algorithm.
///
/// In: a [ReviewState] (or none), a [Rating] and an instant. Out: the state after that review, and when it's due.
/// [FsrsModel] has the formulas, and [ReviewScheduler] the learning steps. [StudyDay] decides which day an instant
/// belongs to.
///
/// Rejects weights outside the published bounds. If a clock was set back, the review counts as if no time had passed.
@NullMarked
package onsite.coach.memory;

import org.jspecify.annotations.NullMarked;
