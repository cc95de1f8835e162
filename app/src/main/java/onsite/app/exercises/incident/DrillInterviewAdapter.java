package onsite.app.exercises.incident;

import java.util.List;
import java.util.Optional;
import java.util.StringJoiner;
import onsite.app.exercises.incident.IncidentAttemptLog.Attempt;
import onsite.app.platform.lifecycle.InterviewAdapter;
import onsite.app.platform.roundkinds.Workspace;
import onsite.exercise.text.HumanFormat;
import onsite.incident.drill.Drill;
import onsite.incident.shift.OnCallShift;
import onsite.incident.shift.ShiftEvent;
import onsite.interviewer.Agenda;

/// Prepares the interviewer for drills. It gets only what the candidate has seen, so it can't give away the cause.
final class DrillInterviewAdapter implements InterviewAdapter<Drill> {
    @Override
    public Agenda agenda(Drill drill) {
        return new Agenda(
                "You're on call, and I'll watch. Tell me what you see, and why you take each step.",
                "Who's affected, and what will you do first?",
                "Go ahead.",
                "If customers are fine again, say that it's over.",
                List.of(
                        "What do you think the cause is, and what would prove you wrong?",
                        "What does your fix risk, and how will you know that it worked?",
                        "What would keep this from happening again?"));
    }

    @Override
    public List<String> statements(Drill drill) {
        return List.of("""
                You're on call for an online tea shop. When the pager rings, help the customers, tell them what's going \
                on, and remove the cause. Pin up to %d pieces of evidence. In the end, you name the cause.

                Catalog shows the teas. Orders has two servers and calls payments, which calls the bank. A mailer sends \
                confirmations. All four services share one database.""".formatted(OnCallShift.PINS_MAX));
    }

    /// The shift so far, as the console has shown it.
    static Workspace workspace(Drill drill, Attempt attempt) {
        var shift = new OnCallShift(drill, attempt.events());
        var text = new StringJoiner("\n");
        text.add("A colleague's handover: " + HumanFormat.oneLine(drill.handover()));
        int active = 0;
        for (ShiftEvent event : shift.events()) {
            Optional<String> line = line(shift, event);
            if (line.isPresent()) {
                text.add(shift.clock(event.second()) + " " + HumanFormat.oneLine(line.get()));
                active = event.second();
            }
        }
        text.add(shift.clock(shift.now()) + " Customers so far: "
                + shift.impact().summary() + ". " + shift.recently(shift.watched()) + ".");
        return new Workspace.InSession(
                List.of(),
                1,
                text.toString(),
                Optional.of(attempt.at().plusSeconds(active)),
                _ -> {}); // DrillRound stops the shop once the round has ended
    }

    private static Optional<String> line(OnCallShift shift, ShiftEvent event) {
        return switch (event) {
            case ShiftEvent.Look look -> Optional.of("Candidate opened: " + look.text());
            case ShiftEvent.Pin pin ->
                Optional.of((shift.pins().contains(pin) ? "Candidate pinned: " : "Candidate pinned and unpinned: ")
                        + pin.text());
            default ->
                ConsoleView.message(shift, event)
                        .map(message -> message.who().replaceFirst("^Your?", "Candidate") + ": " + message.text());
        };
    }
}
