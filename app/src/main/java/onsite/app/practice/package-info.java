/// What the candidate has practiced and what they remember, and what there is to choose from.
///
/// In: reviews, judged submissions, and finished exercises from the store. Out: when each exercise
/// is due. None of this is stored: Onsite computes it again whenever it needs it.
///
/// [NextSteps] is the one recommendation, which `next.jte` shows on every page. [StoriesAtHand]
/// shows the candidate's stories beside a question.
///
/// [Remembered] decides whether an exercise is done, [ExerciseSearch] what search finds and in
/// which order, and [KnownList] which problems belong to lists such as Blind 75.
///
/// [Known] decides when an exercise is due, and [Horizon] corrects for a clock that ran ahead.
///
/// A [Shelf] has the exercises of one kind, and an [Area] the shelves that share a list.
@NullMarked
package onsite.app.practice;

import org.jspecify.annotations.NullMarked;
