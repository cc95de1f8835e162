package onsite.incident.shift;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import onsite.coach.mock.Scorecard;
import onsite.coach.session.ScoreRow;
import onsite.exercise.interview.Grade;
import onsite.incident.drill.OperatorAction;

/// Scores a drill conversation out of 20.
public record DrillConversationScore(DrillConversation talk) {

    public List<ScoreRow> rows() {
        DrillRating standing = talk.standing();
        int asked = talk.decisive(true).size();
        int all = asked + talk.decisive(false).size();
        GradedDiagnosis diagnosis = talk.diagnosis();
        List<String> wasted =
                talk.wasted().stream().map(OperatorAction::words).distinct().toList();
        // One reasonable try that fails costs nothing.
        int care = Math.max(0, 3 - 2 * standing.harmful() - Math.max(0, standing.wasted() - 1));
        return List.of(
                new ScoreRow(
                        "Evidence",
                        asked == 0 ? 0 : 2 * asked >= all ? 6 : 4,
                        6,
                        "You asked for "
                                + asked
                                + " of the "
                                + DebriefPhrases.count(all, "signal that points", "signals that point")
                                + " to the cause."),
                new ScoreRow(
                        "Repair",
                        standing.fixed() ? 6 : standing.fine() ? 3 : 0,
                        6,
                        standing.fixed()
                                ? "You removed the cause."
                                : standing.fine()
                                        ? "You stopped the symptoms, but the cause stayed."
                                        : "Nothing you did ended the incident."),
                new ScoreRow(
                        "Care",
                        standing.fine() ? care : 0,
                        3,
                        !wasted.isEmpty()
                                ? "These didn't help: " + String.join("; ", wasted) + "."
                                : standing.fine()
                                        ? "No action was wasted, and none did harm."
                                        : "These points need an action that helps."),
                new ScoreRow(
                        "Cause",
                        (diagnosis.where().right() ? 1 : 0)
                                + (diagnosis.what().right() ? 3 : 0)
                                + (diagnosis.since().right() ? 1 : 0),
                        5,
                        diagnosis.isRight()
                                ? "You named all three parts."
                                : "The answer: "
                                        + diagnosis.parts().stream()
                                                .map(GradedDiagnosis.Part::answer)
                                                .collect(Collectors.joining("; "))
                                        + "."));
    }

    public int points() {
        return rows().stream().mapToInt(ScoreRow::points).sum();
    }

    /// The unmet requirement for a yes, other than points; may be empty.
    private String lack() {
        DrillRating standing = talk.standing();
        if (!standing.proven()) {
            return "evidence";
        }
        if (!talk.diagnosis().what().right()) {
            return "the right diagnosis";
        }
        return standing.isGuessing() || standing.harmful() > 1 ? "less trial and error" : "";
    }

    public Optional<Grade> vote() {
        Grade grade = Scorecard.vote(points(), talk.lacks().isEmpty());
        return Optional.of(isWithheld() ? Grade.NO : grade).filter(_ -> talk.counts());
    }

    private boolean isWithheld() {
        return !lack().isEmpty() && Scorecard.vote(points(), false) == Grade.YES;
    }

    public String headline() {
        return talk.counts() ? talk.standing().reason() : "You ended it before you found anything out.";
    }

    /// Why the vote is lower than the points suggest; may be empty.
    public String withheld() {
        return isWithheld() ? "A yes also takes " + lack() + "." : Scorecard.withheld(points(), talk.lacks());
    }
}
