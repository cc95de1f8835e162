/// Builds a study plan for every day until the interview, and replans after missed days.
///
/// In: a [Target], the [available exercises][PlanCatalog], a [History], and today's date. Out: a [Plan] whose days fit
/// the target's hours. Rejects a target that leaves no day for studying, and explains why in one sentence.
///
/// Start with [Planner]. [Shares] divides the time among the rounds, [Days] fills each day's [Agenda] with the help of
/// [Solving] and [CardTime], [Syllabus] and [Breadth] choose new problems and their order, and [GaveWay] reports what
/// didn't fit.
@NullMarked
package onsite.coach.plan;

import org.jspecify.annotations.NullMarked;
