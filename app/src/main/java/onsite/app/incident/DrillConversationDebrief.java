package onsite.app.incident;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import onsite.app.practice.NextStep;
import onsite.app.rounds.DebriefView;
import onsite.app.text.HumanFormat;
import onsite.coach.mock.Scorecard;
import onsite.exercise.interview.Grade;
import onsite.incident.drill.Drill;
import onsite.incident.drill.OperatorAction;
import onsite.incident.shift.DebriefPhrases;
import onsite.incident.shift.DrillConversation;
import onsite.incident.shift.DrillRating;
import onsite.incident.shift.GradedDiagnosis;
import onsite.incident.shift.ShiftEvent;

/// Scores a drill conversation; the view model of `talked.jte`.
///
/// @param start the drill's URL
/// @param onward the URL at which the mock interview continues
public record DrillConversationDebrief(
        DrillConversation talk, String start, Optional<String> onward, Optional<NextStep> next) {

    static String subject(Drill drill) {
        return drill.name() + ", incident interview";
    }

    private List<DebriefView.Row> rows() {
        DrillRating standing = talk.standing();
        int asked = talk.decisive(true).size();
        int all = asked + talk.decisive(false).size();
        GradedDiagnosis diagnosis = talk.diagnosis();
        List<String> wasted =
                talk.wasted().stream().map(OperatorAction::words).distinct().toList();
        // One reasonable try that fails costs nothing.
        int care = Math.max(0, 3 - 2 * standing.harmful() - Math.max(0, standing.wasted() - 1));
        return List.of(
                new DebriefView.Row(
                        "Evidence",
                        asked == 0 ? 0 : 2 * asked >= all ? 6 : 4,
                        6,
                        "You asked for "
                                + asked
                                + " of the "
                                + DebriefPhrases.count(all, "signal that points", "signals that point")
                                + " to the cause."),
                new DebriefView.Row(
                        "Repair",
                        standing.fixed() ? 6 : standing.fine() ? 3 : 0,
                        6,
                        standing.fixed()
                                ? "You removed the cause."
                                : standing.fine()
                                        ? "You stopped the symptoms, but the cause stayed."
                                        : "Nothing you did ended the incident."),
                new DebriefView.Row(
                        "Care",
                        standing.fine() ? care : 0,
                        3,
                        !wasted.isEmpty()
                                ? "These didn't help: " + String.join("; ", wasted) + "."
                                : standing.fine()
                                        ? "No action was wasted, and none did harm."
                                        : "These points need an action that helps."),
                new DebriefView.Row(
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

    int points() {
        return rows().stream().mapToInt(DebriefView.Row::points).sum();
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

    Optional<Grade> vote() {
        Grade grade = Scorecard.vote(points(), talk.lacks().isEmpty());
        return Optional.of(isWithheld() ? Grade.NO : grade).filter(_ -> talk.counts());
    }

    private boolean isWithheld() {
        return !lack().isEmpty() && Scorecard.vote(points(), false) == Grade.YES;
    }

    String headline() {
        return talk.counts() ? talk.standing().reason() : "You ended it before you found anything out.";
    }

    public DebriefView shared() {
        boolean flawless = talk.standing().level() == DrillRating.Level.EASY;
        return new DebriefView(
                subject(talk.drill()),
                List.of(headline()),
                talk.decisive(false).stream()
                        .findFirst()
                        .filter(_ -> !flawless)
                        .map(signal -> new DebriefView.Weakest(
                                "", "", "Ask: “" + signal.asks().getFirst() + "” " + signal.says())),
                DebriefView.result(points(), vote()),
                isWithheld() ? "A yes also takes " + lack() + "." : Scorecard.withheld(points(), talk.lacks()),
                DebriefView.guess(talk.last(ShiftEvent.Type.GUESS).flatMap(entry -> Grade.of(entry.get("guess")))),
                rows(),
                List.of(new DebriefView.Link(
                        "Do it with a running shop",
                        start,
                        HumanFormat.minutes(talk.drill().minutes()))));
    }
}
