package onsite.incident.shift;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import onsite.coach.mock.Scorecard;
import onsite.coach.session.ScoreRow;
import onsite.exercise.interview.Grade;
import onsite.incident.drill.OperatorAction;

/// Scores a drill conversation out of 20.
public record DrillConversationScore(DrillConversation conversation) {

    public List<ScoreRow> rows() {
        DrillRating rating = conversation.rating();
        int asked = conversation.decisive(true).size();
        int all = asked + conversation.decisive(false).size();
        GradedDiagnosis diagnosis = conversation.diagnosis();
        List<String> wasted = conversation.wasted().stream()
                .map(OperatorAction::words)
                .distinct()
                .toList();
        // One reasonable try that fails costs nothing.
        int care = Math.max(0, 3 - 2 * rating.harmful() - Math.max(0, rating.wasted() - 1));
        return List.of(
                new ScoreRow(
                        "Evidence",
                        asked == 0 ? 0 : 2 * asked >= all ? 6 : 4,
                        6,
                        "You asked for %s of the %s to the cause."
                                .formatted(
                                        asked, DebriefPhrases.count(all, "signal that points", "signals that point"))),
                new ScoreRow(
                        "Repair",
                        rating.fixed() ? 6 : rating.fine() ? 3 : 0,
                        6,
                        rating.fixed()
                                ? "You removed the cause."
                                : rating.fine()
                                        ? "You stopped the symptoms, but the cause stayed."
                                        : "Nothing you did ended the incident."),
                new ScoreRow(
                        "Care",
                        rating.fine() ? care : 0,
                        3,
                        !wasted.isEmpty()
                                ? "These didn't help: " + String.join("; ", wasted) + "."
                                : rating.fine()
                                        ? "No action was wasted, and none did harm."
                                        : "To earn these points, take an action that helps."),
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
        DrillRating rating = conversation.rating();
        if (!rating.proven()) {
            return "evidence";
        }
        if (!conversation.diagnosis().what().right()) {
            return "the right diagnosis";
        }
        return rating.isGuessing() || rating.harmful() > 1 ? "less trial and error" : "";
    }

    public Optional<Grade> vote() {
        Grade grade = Scorecard.vote(points(), conversation.lacks().isEmpty());
        return Optional.of(isWithheld() ? Grade.NO : grade).filter(_ -> conversation.counts());
    }

    private boolean isWithheld() {
        return !lack().isEmpty() && Scorecard.vote(points(), false) == Grade.YES;
    }

    public String headline() {
        return conversation.counts() ? conversation.rating().reason() : "You ended it before you found anything out.";
    }

    /// Why the vote is lower than the points suggest; may be empty.
    public String withheld() {
        return isWithheld() ? "A yes also takes " + lack() + "." : Scorecard.withheld(points(), conversation.lacks());
    }
}
