package onsite.incident.shift;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import onsite.exercise.text.HumanFormat;
import onsite.incident.drill.IncidentSignal;
import onsite.incident.drill.UserJourney;

/// Builds the annotated timeline of a shift.
public final class IncidentTimeline {

    /// How many seconds after a failure a status update may still mention it.
    private static final int RECENT = 60;

    /// @param what a sentence without its period
    /// @param note may be empty
    /// @param move present if the step is an action
    public record Step(int second, String what, String note, Optional<EvaluatedAction> move) {}

    private final ShiftEvaluation findings;
    private final OnCallShift shift;

    private IncidentTimeline(ShiftEvaluation findings) {
        this.findings = findings;
        shift = findings.shift();
    }

    /// Returns the steps in time order.
    public static List<Step> of(ShiftEvaluation findings) {
        return new IncidentTimeline(findings).steps();
    }

    private List<Step> steps() {
        List<Step> steps = new ArrayList<>();
        for (ShiftEvent page : shift.all(ShiftEvent.Type.PAGE)) {
            steps.add(step(page, steps.isEmpty() ? "The pager rang" : "The pager rang again", page.text()));
        }
        shift.pins().forEach(pin -> steps.add(step(pin, "You pinned “" + pin.text() + "”", pinned(pin))));
        shift.all(ShiftEvent.Type.TELL)
                .forEach(tell -> steps.add(step(
                        tell,
                        "You told customers: “" + tell.text() + "”",
                        (truth(tell) + " " + promise(tell)).strip())));
        shift.all(ShiftEvent.Type.NOTE).forEach(note -> steps.add(step(note, "You noted: “" + note.text() + "”", "")));
        shift.all(ShiftEvent.Type.OVER).forEach(over -> steps.add(step(over, "You said it was over", "")));
        shift.all(ShiftEvent.Type.NOT_OVER)
                .forEach(not ->
                        steps.add(step(not, "It wasn't over", not.text().replaceFirst("^It isn't over\\. ", ""))));
        for (EvaluatedAction move : findings.moves()) {
            steps.add(new Step(
                    move.deed().began(),
                    "You " + DebriefPhrases.past(move.deed().action()),
                    move.note(),
                    Optional.of(move)));
        }
        steps.sort(Comparator.comparingInt(Step::second));
        return steps;
    }

    private static Step step(ShiftEvent entry, String what, String note) {
        return new Step(entry.second(), what, note, Optional.empty());
    }

    private String pinned(ShiftEvent pin) {
        Optional<IncidentSignal> signal = findings.signals(pin).stream().findFirst();
        if (signal.filter(IncidentSignal::decides).isEmpty()) {
            return signal.flatMap(IncidentSignal::but)
                    .map(but -> "That's a red herring. " + but)
                    .orElse("");
        }
        int paged = shift.paged().orElse(0);
        Optional<Integer> first = pin.number("first");
        return "That points to the cause."
                + first.or(() -> pin.number("visible"))
                        .filter(at ->
                                at > OnCallShift.WINDOW && at + OnCallShift.WINDOW < Math.min(paged, pin.second()))
                        .map(at -> (first.isPresent() ? " It first showed at " : " It was clearly visible by ")
                                + shift.clock(at)
                                + ", "
                                + DebriefPhrases.duration(paged - at)
                                + " before the page.")
                        .orElse("");
    }

    /// Checks a status update's accuracy by the journeys selected, not by its text.
    private String truth(ShiftEvent tell) {
        if (tell.words("about").isEmpty()) {
            return "";
        }
        int at = tell.second();
        List<UserJourney> named = tell.words("about").stream()
                .flatMap(word -> CustomerImpact.journey(word).stream())
                .toList();
        List<String> invented = named.stream()
                .filter(journey -> shift.impact().of(journey, at - RECENT, at).bad() == 0)
                .map(UserJourney::plural)
                .toList();
        List<String> omitted = shift.troubled(at).stream()
                .filter(journey -> journey != UserJourney.CHECK
                        && !named.contains(journey)
                        && shift.impact()
                                        .of(journey, at - OnCallShift.SETTLING, at)
                                        .bad()
                                > 0)
                .map(UserJourney::plural)
                .toList();
        String wrong = (invented.isEmpty()
                        ? ""
                        : "Nothing was wrong with " + HumanFormat.list(invented) + " at that time. ")
                + (omitted.isEmpty() ? "" : "You left out " + HumanFormat.list(omitted) + ", which were affected.");
        return !wrong.isEmpty()
                ? wrong.strip()
                : named.isEmpty() ? "Customers were fine at that time." : "You named what was affected.";
    }

    private String promise(ShiftEvent tell) {
        Optional<Integer> due = due(tell);
        if (due.isEmpty()) {
            return shift.troubled(tell.second()).isEmpty() ? "" : "You didn't say when they'd hear more.";
        }
        String promised = "You promised an update by " + shift.minute(due.get());
        if (shift.all(ShiftEvent.Type.TELL).stream()
                .anyMatch(next -> next.second() > tell.second() && next.second() <= due.get())) {
            return promised + ", and sent it in time.";
        }
        if (shift.now() <= due.get()) {
            return promised + ", and the drill ended before then.";
        }
        return promised + ", but sent none by then.";
    }

    /// When the next update is due, if this one promised it.
    public static Optional<Integer> due(ShiftEvent tell) {
        return tell.number("next").map(minutes -> tell.second() + 60 * minutes);
    }
}
