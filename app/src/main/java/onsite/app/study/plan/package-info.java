/// Today's list and the study plan, as pages, commands, JSON and calendars; also onboarding and the placement.
///
/// In: the interview target, and the practice history. Out: a schedule by day. [TodaysList] decides what's on today's
/// list, and in which order. `onsite.coach.plan` makes the plan. [NextStepRecommender] turns the list and the
/// [ExerciseRanking] of all other exercises into the next step that every page shows.
///
/// Pages and commands show the list's [Checklist], and the plan that [TodaysList#plan] builds around it.
@NullMarked
package onsite.app.study.plan;

import org.jspecify.annotations.NullMarked;
