package onsite.coach.session;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import onsite.coach.memory.Rating;
import onsite.exercise.interview.Grade;

/// A finished session's result, for its mock round and the study plan.
///
/// @param points out of 20
/// @param vote empty if there's too little evidence; then the session doesn't count as practice
/// @param reason for the rating; may be empty
/// @param spent practice time, capped so that a session left open doesn't count as hours
public record SessionResult(
        int points,
        Optional<Grade> vote,
        List<String> headline,
        Rating rating,
        String reason,
        Duration spent,
        Instant ended) {
    public SessionResult {
        headline = List.copyOf(headline);
    }
}
