package onsite.app.practice;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import onsite.app.store.StoredSubmission;
import onsite.app.text.Intervals;
import onsite.app.text.Words;
import onsite.coach.memory.Rating;

/// How a solved problem counts for what is remembered of it, and how the candidate may correct
/// that.
///
/// @param submission that solved it
/// @param reason a sentence
/// @param again when the problem comes back, such as `8 days`
public record RatedView(String submission, String reason, List<Choice> choices, String again) {

    /// @param current whether it counts now
    public record Choice(int number, String label, boolean current) {}

    /// Empty unless the exercise is remembered by this submission.
    public static Optional<RatedView> of(StoredSubmission stored, PracticeHistory practice) {
        return practice.now()
                .of(stored.submission().exercise())
                .filter(solved -> solved.last().cause().equals(stored.id().text()))
                .map(solved -> new RatedView(
                        stored.id().text(),
                        solved.last().reason(),
                        Stream.of(Rating.values())
                                .map(rating -> new Choice(
                                        rating.number(), Words.capital(rating.id()), rating == solved.rating()))
                                .toList(),
                        Intervals.words(solved.memory().interval())));
    }
}
