/// Decides how a solved problem is rated, from Again to Easy: [RatingRule] turns [AttemptEvidence] such as
/// hints, time and failed submissions into a [RatedAttempt] with a reason. The candidate can change
/// the rating.
@NullMarked
package onsite.coach.evidence;

import org.jspecify.annotations.NullMarked;
