/// The candidate's practice history and spaced-repetition state, and the exercises to choose from.
///
/// In: card reviews, judged submissions, and finished exercises from the store. Out: each exercise's due date. None of
/// this is stored: it's recomputed on demand.
///
/// [RankedRecommendations] is the single source of recommendations, which `next.jte` shows on every page.
/// [QuestionStoriesView] shows the candidate's stories beside a question.
///
/// [PracticeSnapshot] decides whether an exercise is done, [ExerciseSearch] matches and ranks search results, and
/// [CuratedProblemList] defines lists such as Blind 75.
///
/// [ExerciseReviewState] decides when an exercise is due, and [ClockSkewCorrection] corrects for a clock that ran
/// ahead.
///
/// A daily page shouldn't loop over all cards. [PracticeTotals] and [ReviewIndex] update only what a review
/// changed, [SearchIndex] finds the user's own exercises, and [ExerciseRegistry#cached] keeps the rest.
///
/// An [ExercisesOfType] has the exercises of one type, and a [PracticeArea] the types that share a list.
@NullMarked
package onsite.app.platform.practice;

import org.jspecify.annotations.NullMarked;
