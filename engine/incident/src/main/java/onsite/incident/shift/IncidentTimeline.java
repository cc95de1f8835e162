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

    /// @param what a sentence without its period
    /// @param note may be empty
    /// @param action present if the step is one
    public record Step(int second, String what, String note, Optional<EvaluatedAction> action) {}

    private final ShiftEvaluation evaluation;
    private final OnCallShift shift;

    private IncidentTimeline(ShiftEvaluation evaluation) {
        this.evaluation = evaluation;
        shift = evaluation.shift();
    }

    /// Returns the steps in time order.
    public static List<Step> of(ShiftEvaluation evaluation) {
        return new IncidentTimeline(evaluation).steps();
    }

    private List<Step> steps() {
        List<Step> steps = new ArrayList<>();
        for (ShiftEvent.Page page : shift.all(ShiftEvent.Page.class)) {
            steps.add(step(page, steps.isEmpty() ? "The pager rang" : "The pager rang again", page.text()));
        }
        shift.pins().forEach(pin -> steps.add(step(pin, "You pinned “" + pin.text() + "”", pinned(pin))));
        shift.all(ShiftEvent.Tell.class)
                .forEach(tell -> steps.add(step(
                        tell,
                        "You told customers: “" + tell.text() + "”",
                        (truth(tell) + " " + promise(tell)).strip())));
        shift.all(ShiftEvent.Note.class).forEach(note -> steps.add(step(note, "You noted: “" + note.text() + "”", "")));
        shift.all(ShiftEvent.Over.class).forEach(over -> steps.add(step(over, "You said it was over", "")));
        shift.all(ShiftEvent.NotOver.class)
                .forEach(not ->
                        steps.add(step(not, "It wasn't over", not.text().replaceFirst("^It isn't over\\. ", ""))));
        for (EvaluatedAction action : evaluation.actions()) {
            steps.add(new Step(
                    action.began(),
                    "You " + DebriefPhrases.past(action.completed().action()),
                    action.note(),
                    Optional.of(action)));
        }
        steps.sort(Comparator.comparingInt(Step::second));
        return steps;
    }

    private static Step step(ShiftEvent event, String what, String note) {
        return new Step(event.second(), what, note, Optional.empty());
    }

    private String pinned(ShiftEvent.Pin pin) {
        Optional<IncidentSignal> signal = evaluation.signals(pin).stream().findFirst();
        if (signal.filter(IncidentSignal::decides).isEmpty()) {
            return signal.flatMap(IncidentSignal::but)
                    .map(but -> "That's a red herring. " + but)
                    .orElse(shift.isInnocentChange(pin) ? "That change had nothing to do with it." : "");
        }
        if (pin.isChange()) {
            return "That's the right suspect."
                    + (evaluation.proof().isPresent()
                            ? ""
                            : " It takes a log line, a trace or a metric to tell it from the other changes.");
        }
        int paged = shift.paged().orElse(0);
        int at = pin.first().orElse(pin.visible().orElse(0));
        if (at <= OnCallShift.WINDOW || at + OnCallShift.WINDOW >= Math.min(paged, pin.second())) {
            return "That points to the cause.";
        }
        return "That points to the cause. It %s %s, %s before the page."
                .formatted(
                        pin.first().isPresent() ? "first showed at" : "was clearly visible by",
                        shift.clock(at),
                        DebriefPhrases.duration(paged - at));
    }

    /// Checks a status update's accuracy by the journeys selected, not by its text. It may look back.
    private String truth(ShiftEvent.Tell tell) {
        if (tell.about().isEmpty()) {
            return "";
        }
        int at = tell.second();
        List<UserJourney> named = tell.about().stream()
                .flatMap(word -> UserJourney.of(word).stream())
                .toList();
        List<String> invented = named.stream()
                .filter(journey -> shift.impact().of(journey, 0, at).bad() == 0)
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
        if (invented.isEmpty() && omitted.isEmpty()) {
            return named.isEmpty() ? "Customers were fine at that time." : "You named what was affected.";
        }
        var mistakes = new ArrayList<String>();
        if (!invented.isEmpty()) {
            mistakes.add("Nothing was wrong with " + HumanFormat.list(invented) + " at that time.");
        }
        if (!omitted.isEmpty()) {
            mistakes.add("You left out " + HumanFormat.list(omitted) + ", which were affected.");
        }
        return String.join(" ", mistakes);
    }

    private String promise(ShiftEvent.Tell tell) {
        Optional<Integer> due = tell.due();
        if (due.isEmpty()) {
            return shift.troubled(tell.second()).isEmpty() ? "" : "You didn't say when they'd hear more.";
        }
        String promised = "You promised an update by " + shift.minute(due.get());
        if (shift.all(ShiftEvent.Tell.class).stream()
                .anyMatch(next -> next.second() > tell.second() && next.second() <= due.get())) {
            return promised + ", and sent it in time.";
        }
        if (shift.now() <= due.get()) {
            return promised + ", and the drill ended before then.";
        }
        return promised + ", but sent none by then.";
    }
}
