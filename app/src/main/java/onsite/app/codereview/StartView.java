package onsite.app.codereview;

import java.util.List;
import java.util.Optional;
import onsite.app.web.Moment;
import onsite.exercise.Exercise;
import onsite.exercise.Language;

/// Where a round of reviews begins.
///
/// @param languages that can run here, the candidate's own first
/// @param open the address of a round that isn't over
public record StartView(
        Exercise exercise, boolean threads, List<Language> languages, Optional<String> open, List<Past> past) {
    public record Past(String address, String headline, Moment at) {}

    public StartView {
        languages = List.copyOf(languages);
        past = List.copyOf(past);
    }
}
