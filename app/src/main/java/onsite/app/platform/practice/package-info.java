/// The candidate's practice history and spaced-repetition state.
///
/// In: card reviews, judged submissions, and finished exercises from the store. Out: each exercise's due date. None of
/// this is stored: it's recomputed on demand.
///
/// [RankedRecommendations] is the single source of recommendations, for every page. [PracticeSnapshot] decides whether
/// an exercise is done. [ExerciseReviewState] decides when it's due, and [ClockSkewCorrection] corrects for a clock
/// that ran ahead.
///
/// A daily page shouldn't loop over all cards, so [PracticeTotals] and [ReviewIndex] update only what a review changed.
@NullMarked
package onsite.app.platform.practice;

import org.jspecify.annotations.NullMarked;
