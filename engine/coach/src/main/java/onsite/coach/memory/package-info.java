/// Decides when a card or a problem comes back: FSRS-6, a spaced repetition algorithm.
///
/// In: a [Memory] (or none), a [Rating] and an instant. Out: the memory after that review, and when
/// it's due. [MemoryModel] has the formulas, and [Scheduler] the steps around them. [StudyDay]
/// decides which day an instant belongs to.
///
/// Refuses weights outside the published bounds. If a clock was set back, the review counts as if
/// no time had passed.
@NullMarked
package onsite.coach.memory;

import org.jspecify.annotations.NullMarked;
