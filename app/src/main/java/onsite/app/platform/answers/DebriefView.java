package onsite.app.platform.answers;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import onsite.coach.session.ScoreRow;
import onsite.coach.session.SessionScore;
import onsite.exercise.interview.Grade;

/// The view model of `debrief.jte`, shown after any interview. A mock round replaces all but its subject and
/// its links with [onsite.app.platform.answers.DebriefParts].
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

    /// Takes the place of a result.
    public static final String RETRY = "Practice";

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

    public static DebriefView of(String subject, List<Link> links) {
        return new DebriefView(subject, List.of(), Optional.empty(), "", "", "", List.of(), links);
    }

    /// The debrief of a timed session.
    public static DebriefView of(String subject, SessionScore score, List<Link> links) {
        Optional<Weakest> weakest =
                score.weakest().map(moment -> new Weakest(moment.time(), moment.measured(), moment.advice()));
        return new DebriefView(
                subject, score.headline(), weakest, score.result(), score.why(), "", score.rows(), links);
    }

    /// The result without its points, such as `Yes, for a mid-level role`; empty if the headline has it already.
    public String verdict() {
        String verdict = result.replaceFirst("^\\d+ of \\d+: ", "");
        boolean isGrade = Stream.of(Grade.values())
                .anyMatch(grade -> verdict.equals(grade.label()) || verdict.startsWith(grade.label() + ","));
        return isGrade ? verdict : "";
    }
}
