package onsite.app.platform.practice;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import onsite.app.platform.registry.Recommendation;
import onsite.app.platform.text.DurationFormat;
import onsite.coach.memory.Rating;
import onsite.coach.memory.ReviewScheduler;
import onsite.coach.memory.ReviewState;
import onsite.exercise.text.HumanFormat;

/// The view model of the self-rating form.
///
/// @param times how often it was done
/// @param state how often it was done and when it's due; empty if it was never done
/// @param undoable whether the latest rating can be undone
/// @param next empty unless the candidate has just finished it
public record SelfRatingView(
        String address,

        int times,
        String state,
        boolean undoable,
        boolean justDone,
        Optional<Recommendation> next,
        List<Grade> grades) {

    /// The same form, for routes under another path.
    public SelfRatingView at(String path) {
        return new SelfRatingView(path, times, state, undoable, justDone, next, grades);
    }

    /// @param interval until it's due again, such as `3 days`
    /// @param offered whether Onsite suggests this rating
    public record Grade(int number, String label, String interval, boolean offered) {

        /// One for each rating.
        public static List<Grade> all(
                ReviewScheduler scheduler, Optional<ReviewState> before, Instant now, Optional<Rating> offered) {
            return Stream.of(Rating.values())
                    .map(rating -> new Grade(
                            rating.number(),
                            HumanFormat.capitalize(rating.id()),
                            DurationFormat.words(
                                    scheduler.review(before, rating, now).interval()),
                            offered.equals(Optional.of(rating))))
                    .toList();
        }
    }
}
