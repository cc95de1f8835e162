/// Code reviews: candidates read a colleague's solution, and decide whether to merge it.
///
/// In: the correct and flawed solutions that validate the tests of problems and katas. [ReviewProgramFilter] selects
/// those worth reviewing, and [ReviewProgramPool] draws five. Out: a [onsite.codebase.review.ReviewRound], in which
/// [ReviewedProgramRunner] runs code to check the candidate's claims.
@NullMarked
package onsite.app.exercises.codereview;

import org.jspecify.annotations.NullMarked;
