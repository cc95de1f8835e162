/// Code review rounds, in which the candidate merges or rejects five programs.
///
/// In: the round's [ReviewEvent]s. Out: its state and result ([ReviewRound]). [ProgramReview] decides whether one
/// answer is right.
@NullMarked
package onsite.codebase.review;

import org.jspecify.annotations.NullMarked;
