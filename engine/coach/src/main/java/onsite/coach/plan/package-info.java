/// Builds a study plan for every day until the interview, and replans after missed days.
///
/// In: an [InterviewTarget], the [available exercises][PlannableExercises], a [StudyHistory], and today's date. Out: a
/// [Plan] whose days fit the target's hours, lessons included. Only a single exercise or round can be longer. Rejects a
/// target that leaves no day for studying, and explains why in one sentence.
///
/// Start with [Planner]. [TimeAllocation] divides the time among the rounds, [LoopSchedule] reserves the days of
/// each mock loop, [MockSchedule] adds the rounds that readiness needs, [DayScheduler] fills each day's
/// [DayAgenda] with the help of [NewProblemScheduler], [MockScheduler] and [CardScheduler],
/// [ShortPlanProblemSelector], [LongPlanProblemSelector] or [PathProblemSelector] chooses new problems and their
/// order, [Rehearsals] fills the day before an interview, and [PlanShortfalls] reports what didn't fit.
@NullMarked
package onsite.coach.plan;

import org.jspecify.annotations.NullMarked;
