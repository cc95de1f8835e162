package onsite.app.platform.practice;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import onsite.app.platform.store.StoredSubmission;
import onsite.coach.memory.Rating;
import onsite.exercise.text.HumanFormat;

/// A solved problem's spaced-repetition rating, with the options to override it.
///
/// @param submission that solved it
/// @param reason a sentence
/// @param again a sentence about when it comes back; empty if it was solved on another site
public record SubmissionRatingView(String submission, String reason, List<Choice> choices, String again) {

    /// @param current whether it's the current rating
    public record Choice(int number, String label, boolean current) {}

    /// Empty unless this submission determines the exercise's rating.
    public static Optional<SubmissionRatingView> of(StoredSubmission stored, PracticeHistory practice) {
        return practice.now()
                .of(stored.submission().exercise())
                .filter(solved -> solved.last().cause().equals(stored.id().text()))
                .map(solved -> new SubmissionRatingView(
                        stored.id().text(),
                        solved.last().reason(),
                        Stream.of(Rating.values())
                                .map(rating -> new Choice(
                                        rating.number(),
                                        HumanFormat.capitalize(rating.id()),
                                        rating == solved.rating()))
                                .toList(),
                        practice.reviewDates().comesBack(solved)));
    }
}
