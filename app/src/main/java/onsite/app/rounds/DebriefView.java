package onsite.app.rounds;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import onsite.coach.session.ScoreRow;
import onsite.exercise.interview.Grade;

/// The view model of `debrief.jte`, shown after any interview: coding, behavioral, system design or negotiation.
///
/// @param subject such as `Merge Intervals, Google coding round`
/// @param headline one or two short sentences: what worked, and what didn't
/// @param weakest empty if nothing went wrong
/// @param result the total, such as `16 of 20: Yes`
/// @param why an explanation of the result beyond the rows; may be empty
/// @param guess the candidate's own guess, as a sentence; empty if they didn't guess
/// @param links to related pages
public record DebriefView(
        String subject,
        List<String> headline,
        Optional<Weakest> weakest,
        String result,
        String why,
        String guess,
        List<ScoreRow> rows,
        List<Link> links) {

    /// @param time when it happened, such as `24:10` or `Tuesday`; empty if unknown
    /// @param measured what happened, with its numbers; empty if the headline says it all
    /// @param advice what to do differently; may be empty
    public record Weakest(String time, String measured, String advice) {}

    /// @param note such as `2 versions`; may be empty
    public record Link(String name, String address, String note) {}

    public DebriefView {
        headline = List.copyOf(headline);
        rows = List.copyOf(rows);
        links = List.copyOf(links);
    }

    public static String guess(Optional<Grade> guess) {
        return guess.map(grade -> "You guessed " + grade.label().toLowerCase(Locale.ROOT) + ".")
                .orElse("");
    }

    /// Whether the headline needs smaller type to fit on three lines.
    public boolean wordy() {
        return headline.stream()
                        .mapToInt(line -> Math.ceilDiv(line.length(), 26))
                        .sum()
                > 3;
    }
}
