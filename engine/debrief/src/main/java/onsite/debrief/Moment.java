package onsite.debrief;

import java.time.Duration;
import java.time.Instant;

/// A point in a round. The components are part of the data format.
///
/// @param item the index of the exercise
/// @param at trying it again keeps everything that happened before this time
/// @param clock the time spent on the exercise by then
public record Moment(int item, Instant at, Duration clock) {

    /// Times are stored in milliseconds, so nothing lies between the two.
    public Moment justAfter() {
        return new Moment(item, at.plusMillis(1), clock);
    }
}
