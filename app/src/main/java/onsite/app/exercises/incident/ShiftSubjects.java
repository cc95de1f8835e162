package onsite.app.exercises.incident;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import onsite.app.exercises.incident.IncidentAttemptLog.Attempt;
import onsite.app.platform.answers.Subject;
import onsite.app.platform.answers.SubjectSource;
import onsite.app.platform.context.AppContext;
import onsite.app.platform.context.UserContext;
import onsite.app.platform.registry.LazyContent;
import onsite.coach.session.TimedEvent;
import onsite.exercise.text.HumanFormat;
import onsite.incident.drill.Drill;
import onsite.incident.drill.DrillCatalog;
import onsite.incident.shift.DrillConversation;
import onsite.incident.shift.OnCallShift;
import onsite.incident.shift.ShiftEvaluation;
import onsite.incident.shift.ShiftEvent;
import onsite.incident.shift.ShiftFacts;
import onsite.rubrics.Answer;
import onsite.rubrics.AnswerType;
import onsite.rubrics.Exchange;

/// Offers the words of a finished drill to a reader: a shift's postmortem and status updates, or the answers to a
/// conversation's follow-up questions. Their vote appears next to the measured result, and never changes it.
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
                        .flatMap(drill -> of(user, drill, attempt)));
    }

    /// Empty until the drill is over, and if the candidate wrote nothing.
    static Optional<Subject> of(UserContext user, Drill drill, Attempt attempt) {
        if (!attempt.has(ShiftEvent.End.class) || !attempt.has(ShiftEvent.Cause.class)) {
            return Optional.empty(); // the reader's notes give away the cause
        }
        List<Answer> answers = attempt.isConversation()
                ? followUps(drill, attempt)
                : written(new ShiftEvaluation(new OnCallShift(drill, attempt.events())));
        return answers.isEmpty()
                ? Optional.empty()
                : Optional.of(new Subject(
                        KIND + "/" + attempt.id().text(),
                        drill.name(),
                        attempt.address() + "#reading",
                        user.level(),
                        answers,
                        !attempt.isConversation()));
    }

    private static List<Answer> written(ShiftEvaluation evaluation) {
        return Stream.concat(postmortem(evaluation).stream(), updates(evaluation).stream())
                .toList();
    }

    private static Optional<Answer> postmortem(ShiftEvaluation evaluation) {
        Drill drill = evaluation.shift().drill();
        var answer = new Answer(
                AnswerType.POSTMORTEM,
                "Postmortem",
                new ShiftFacts(evaluation).whole(),
                Map.of(
                        "cause",
                        drill.cause().says(),
                        "prevention",
                        drill.postmortem().prevent().strip() + " "
                                + drill.postmortem().limit().strip()),
                ShiftDebrief.parts(evaluation).stream()
                        .map(part -> new Exchange(part.asks(), part.text()))
                        .toList());
        return Optional.of(answer).filter(it -> !it.isBlank());
    }

    private static Optional<Answer> updates(ShiftEvaluation evaluation) {
        OnCallShift shift = evaluation.shift();
        var facts = new ShiftFacts(evaluation);
        List<ShiftEvent.Tell> updates = shift.all(ShiftEvent.Tell.class).stream()
                .filter(update -> !update.text().isBlank())
                .toList();
        if (updates.isEmpty()) {
            return Optional.empty();
        }
        String context = updates.stream()
                .map(update -> facts.at(update.second()))
                .collect(Collectors.joining("\n", facts.whole() + "\n\nWhat was true at each update:\n", ""));
        List<Exchange> conversation = updates.stream()
                .map(update -> new Exchange(
                        "It's " + shift.clock(update.second()) + ". What do you tell customers?", text(update)))
                .toList();
        return Optional.of(new Answer(AnswerType.STATUS_UPDATE, "Status updates", context, Map.of(), conversation));
    }

    /// The promise of another update has its own form field, so nobody repeats it in the text.
    private static String text(ShiftEvent.Tell update) {
        return update.next().isEmpty()
                ? update.text()
                : update.text() + "\nNext update in "
                        + HumanFormat.count(update.next().getAsInt(), "minute") + ".";
    }

    private static List<Answer> followUps(Drill drill, Attempt attempt) {
        var conversation = new DrillConversation(
                drill,
                attempt.events().stream()
                        .map(event -> new TimedEvent<>(event, attempt.at()))
                        .toList());
        List<DrillConversation.Answer> all = conversation.answers();
        return IntStream.range(0, all.size())
                .filter(i -> !all.get(i).yours().isBlank())
                .mapToObj(i -> new Answer(
                        AnswerType.ANSWER,
                        "Follow-up question " + (i + 1),
                        "The cause of an incident in an online tea shop: "
                                + drill.cause().says(),
                        Map.of("sound", String.join(" ", all.get(i).question().touches())),
                        List.of(new Exchange(
                                all.get(i).question().asks(), all.get(i).yours()))))
                .toList();
    }
}
