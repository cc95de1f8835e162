package onsite.app.codereview;

import java.util.List;
import java.util.Optional;
import onsite.app.web.FormattedTime;
import onsite.exercise.Exercise;
import onsite.exercise.Language;

/// The view model of the start page for code reviews.
///
/// @param languages the installed ones, the candidate's usual one first
/// @param open the URL of an unfinished round
public record CodeReviewStartView(
        Exercise exercise, boolean threads, List<Language> languages, Optional<String> open, List<Past> past) {
    public record Past(String address, String headline, FormattedTime at) {}

    public CodeReviewStartView {
        languages = List.copyOf(languages);
        past = List.copyOf(past);
    }
}
