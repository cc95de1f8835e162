package onsite.app.exercises.incident;

import java.util.Optional;
import java.util.StringJoiner;
import onsite.app.exercises.incident.IncidentAttemptLog.Attempt;
import onsite.app.platform.answers.Exchanges;
import onsite.app.platform.answers.Subject;
import onsite.app.platform.context.AppContext;
import onsite.app.platform.context.SubjectSource;
import onsite.app.platform.context.UserContext;
import onsite.app.platform.registry.LazyContent;
import onsite.catalog.interview.Bar;
import onsite.debrief.Measured;
import onsite.debrief.Round;
import onsite.exercise.text.HumanFormat;
import onsite.incident.drill.Drill;
import onsite.incident.drill.DrillCatalog;
import onsite.incident.shift.OnCallShift;
import onsite.incident.shift.ShiftEvaluation;
import onsite.incident.shift.ShiftEvent;
import onsite.incident.shift.ShiftFacts;

/// Offers the postmortem and the status updates of a finished shift to a reader. Their grade appears next to the
/// measured result, and never changes it.
public final class ShiftSubjects implements SubjectSource {
    private static final String KIND = "shift";

    private final AppContext app;
    private final LazyContent<DrillCatalog> catalog = new LazyContent<>(content -> DrillCatalog.read(content.root()));

    public ShiftSubjects(AppContext app) {
        this.app = app;
    }

    @Override
    public String kind() {
        return KIND;
    }

    @Override
    public Optional<Subject> find(UserContext user, String id) {
        return new IncidentAttemptLog(user.journal(), app.clock())
                .find(id)
                .flatMap(attempt -> catalog.of(app.content()).drills().values().stream()
                        .filter(drill -> DrillType.id(drill).text().equals(attempt.exercise()))
                        .findFirst()
                        .flatMap(drill -> of(app, user, drill, attempt)));
    }

    /// Empty until the drill is over, and if the candidate wrote nothing.
    static Optional<Subject> of(AppContext app, UserContext user, Drill drill, Attempt attempt) {
        if (!attempt.has(ShiftEvent.End.class) || !attempt.has(ShiftEvent.Cause.class)) {
            return Optional.empty(); // the reader's notes give away the cause
        }
        var exchanges = new Exchanges();
        String task = addWritten(new ShiftEvaluation(new OnCallShift(drill, attempt.events())), exchanges);
        var round = new Round(
                user.level(), app.interview().bar(Bar.INCIDENT), task, exchanges.timeline(), Measured.NOTHING);
        if (!round.hasWork()) {
            return Optional.empty();
        }
        return Optional.of(new Subject(
                KIND + "/" + attempt.id().text(), drill.name(), attempt.address() + "#reading", round, true));
    }

    /// @return the task
    private static String addWritten(ShiftEvaluation evaluation, Exchanges exchanges) {
        OnCallShift shift = evaluation.shift();
        Drill drill = shift.drill();
        var facts = new ShiftFacts(evaluation);
        var task = new StringJoiner("\n");
        task.add("Grade only what they wrote about this incident.").add(facts.whole());
        task.add("The cause: " + drill.cause().says());
        task.add("What would help: " + drill.postmortem().prevent().strip() + " "
                + drill.postmortem().limit().strip());
        ShiftDebrief.parts(evaluation)
                .forEach(part -> exchanges.add("For the postmortem: " + part.asks(), part.text()));
        for (ShiftEvent.Tell update : shift.all(ShiftEvent.Tell.class)) {
            if (!update.text().isBlank()) {
                task.add("What was true at an update: " + facts.at(update.second()));
                exchanges.add("It's " + shift.clock(update.second()) + ". What do you tell customers?", text(update));
            }
        }
        return task.toString();
    }

    /// The promise of another update has its own form field, so nobody repeats it in the text.
    private static String text(ShiftEvent.Tell update) {
        return update.next().isEmpty()
                ? update.text()
                : update.text() + "\nNext update in "
                        + HumanFormat.count(update.next().getAsInt(), "minute") + ".";
    }
}
