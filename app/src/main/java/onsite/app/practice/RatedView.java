package onsite.app.practice;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import onsite.app.store.StoredSubmission;
import onsite.app.text.Intervals;
import onsite.app.text.Words;
import onsite.coach.memory.Rating;

/// A solved problem's spaced-repetition rating, with the options to override it.
///
/// @param submission that solved it
/// @param reason a sentence
/// @param again the interval until it's due, such as `8 days`
public record RatedView(String submission, String reason, List<Choice> choices, String again) {

    /// @param current whether it's the current rating
    public record Choice(int number, String label, boolean current) {}

    /// Empty unless this submission determines the exercise's rating.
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
