/// Practice negotiations with a simulated recruiter, and the counteroffer letter.
///
/// In: an offer, and the candidate's moves. Out: the call, a self-assessment, the standard debrief of
/// `onsite.app.rounds`, and a letter to copy. `onsite.career.negotiation` decides the recruiter's replies.
@NullMarked
package onsite.app.negotiation;

import org.jspecify.annotations.NullMarked;
