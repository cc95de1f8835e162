/// Code reviews: candidates read a colleague's solution, and decide whether to merge it.
///
/// In: the correct and flawed solutions that validate the tests of problems and katas. [ReviewRule] selects those worth
/// reviewing, and [Pool] draws five. Out: a [ReviewRound], in which [Proofs] runs code to check the candidate's claims.
@NullMarked
package onsite.app.codereview;

import org.jspecify.annotations.NullMarked;
