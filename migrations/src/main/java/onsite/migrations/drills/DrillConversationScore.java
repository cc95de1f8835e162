package onsite.migrations.drills;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import onsite.coach.memory.Rating;
import onsite.coach.session.Points;
import onsite.coach.session.ScoreRow;
import onsite.coach.session.SessionScore;
import onsite.exercise.interview.Grade;
import onsite.incident.drill.OperatorAction;
import onsite.incident.shift.DebriefPhrases;
import onsite.incident.shift.DrillRating;
import onsite.incident.shift.GradedDiagnosis;

/// Scores a conversation out of 20. Formats from 227 on stored the score themselves.
record DrillConversationScore(DrillConversation conversation) {

    SessionScore score() {
        Optional<SessionScore.Moment> missed = conversation.decisive(false).stream()
                .findFirst()
                .filter(_ -> conversation.rating().level() != Rating.EASY)
                .map(signal -> new SessionScore.Moment("", "", "Ask: “" + signal.asks() + "” " + signal.says()));
        return new SessionScore(
                points(), vote(), List.of(headline()), missed, Points.words(points(), vote()), withheld(), rows());
    }

    private List<ScoreRow> rows() {
        DrillRating rating = conversation.rating();
        return List.of(evidenceRow(), repairRow(rating), careRow(rating), causeRow());
    }

    private ScoreRow evidenceRow() {
        int asked = conversation.decisive(true).size();
        int all = asked + conversation.decisive(false).size();
        int points = 0;
        if (asked > 0) {
            points = 2 * asked >= all ? 6 : 4;
        }
        String signals = DebriefPhrases.count(all, "signal that points", "signals that point");
        return new ScoreRow(
                "Evidence", points, 6, "You asked for %s of the %s to the cause.".formatted(asked, signals));
    }

    private static ScoreRow repairRow(DrillRating rating) {
        if (rating.fixed()) {
            return new ScoreRow("Repair", 6, 6, "You removed the cause.");
        }
        if (rating.fine()) {
            return new ScoreRow("Repair", 3, 6, "You stopped the symptoms, but the cause stayed.");
        }
        return new ScoreRow("Repair", 0, 6, "Nothing you did ended the incident.");
    }

    private ScoreRow careRow(DrillRating rating) {
        // One reasonable try that fails costs nothing.
        int penalty = 2 * rating.harmful() + Math.max(0, rating.wasted() - 1);
        int points = rating.fine() ? Math.max(0, 3 - penalty) : 0;
        return new ScoreRow("Care", points, 3, careNote(rating));
    }

    private String careNote(DrillRating rating) {
        List<String> wasted = conversation.wasted().stream()
                .map(OperatorAction::words)
                .distinct()
                .toList();
        if (!wasted.isEmpty()) {
            return "These didn't help: " + String.join("; ", wasted) + ".";
        }
        return rating.fine()
                ? "No action was wasted, and none did harm."
                : "To earn these points, take an action that helps.";
    }

    private ScoreRow causeRow() {
        GradedDiagnosis diagnosis = conversation.diagnosis();
        int where = diagnosis.where().right() ? 1 : 0;
        int what = diagnosis.what().right() ? 3 : 0;
        int since = diagnosis.since().right() ? 1 : 0;
        String answer =
                diagnosis.parts().stream().map(GradedDiagnosis.Part::answer).collect(Collectors.joining("; "));
        String note = diagnosis.isRight() ? "You named all three parts." : "The answer: " + answer + ".";
        return new ScoreRow("Cause", where + what + since, 5, note);
    }

    private int points() {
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

    private Optional<Grade> vote() {
        if (!conversation.counts()) {
            return Optional.empty();
        }
        Grade grade = Points.vote(points(), conversation.lacks().isEmpty());
        return Optional.of(isWithheld() ? Grade.NO : grade);
    }

    private boolean isWithheld() {
        return !lack().isEmpty() && Points.vote(points(), false) == Grade.YES;
    }

    private String headline() {
        return conversation.counts() ? conversation.rating().reason() : "You ended it before you found anything out.";
    }

    /// Why the vote is lower than the points suggest; may be empty.
    private String withheld() {
        return isWithheld() ? "A yes also takes " + lack() + "." : Points.withheld(points(), conversation.lacks());
    }
}
