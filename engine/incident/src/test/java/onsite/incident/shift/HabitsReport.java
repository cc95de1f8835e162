package onsite.incident.shift;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;
import onsite.coach.memory.Rating;
import onsite.incident.drill.IncidentSignal;
import onsite.incident.drill.ScriptedEvent;
import onsite.incident.drill.UserJourney;

/// Rates saved shifts, and collects their debriefs and everything that's wrong with them.
final class HabitsReport {
    private final Map<String, Map<Rating, Integer>> ratings = new TreeMap<>();
    private final List<String> problems = new ArrayList<>();
    private final List<String> debriefs = new ArrayList<>();
    private int actions;

    void add(SavedShift saved) {
        OnCallShift shift = saved.shift();
        var evaluation = new ShiftEvaluation(shift);
        DrillRating rating = evaluation.rating();
        String script = saved.script().replaceFirst("-\\d+$", "");
        count(script, rating);
        debriefs.add("\n## " + saved.fileName() + " " + rating.level() + ": " + evaluation.headline());
        debriefs.add(rating.reason() + " " + evaluation.lead());
        boolean good = rating.level().compareTo(Rating.GOOD) >= 0;
        if (!script.equals("listed") && good != script.equals("careful")) {
            problems.add(saved.fileName() + " is rated " + rating.level() + ": " + rating.reason());
        }
        if (!script.equals("nothing")) {
            checkTheShop(saved, shift);
        }
        if (List.of("rollback", "restart", "menu").contains(script)
                && shift.paged().isPresent()) {
            DrillRating informed = new ShiftEvaluation(withEvidence(saved).shift()).rating();
            count(script + ", had it pinned evidence instead of changes", informed);
            debriefs.add("With evidence: " + informed.level() + ". " + informed.reason());
        }
        evaluation.actions().forEach(action -> check(saved, shift, action));
    }

    private void count(String script, DrillRating rating) {
        ratings.computeIfAbsent(script, _ -> new TreeMap<>()).merge(rating.level(), 1, Integer::sum);
    }

    /// Changes never count as evidence, which alone caps a habit at HARD. This variant shows what the other rules do.
    private static SavedShift withEvidence(SavedShift saved) {
        List<String> signals = saved.shift().drill().signals().stream()
                .filter(IncidentSignal::decides)
                .map(IncidentSignal::id)
                .toList();
        List<ShiftEvent> events = saved.events().stream()
                .map(event -> event instanceof ShiftEvent.Pin
                        ? new ShiftEvent.Pin(
                                event.second(), "log::", "", signals, OptionalInt.empty(), OptionalInt.empty())
                        : event)
                .toList();
        return new SavedShift(saved.slug(), saved.seed(), saved.script(), events);
    }

    /// The drawn changes must not disturb the drill.
    private void checkTheShop(SavedShift saved, OnCallShift shift) {
        int fault = shift.drill().scenario().world().stream()
                .mapToInt(ScriptedEvent::at)
                .filter(at -> at > 0)
                .min()
                .orElse(0);
        int early = shift.impact().suffered(0, fault)
                + shift.impact().of(UserJourney.CHECK, 0, fault).bad();
        if (early > 0) {
            problems.add(saved.fileName() + ": " + early + " bad requests before the first event");
        }
        if (shift.paged().filter(at -> at > fault).isEmpty()) {
            problems.add(saved.fileName() + ": the pager rang too early, or never");
        }
        shift.all(ShiftEvent.Note.class).forEach(error -> problems.add(saved.fileName() + ": " + error.text()));
    }

    private void check(SavedShift saved, OnCallShift shift, EvaluatedAction action) {
        actions++;
        var checker = new DebriefChecker(shift, action);
        String line = "%d-%d s, %s: %s, %s %s > %s. \"%s\" [%s]"
                .formatted(
                        action.began(),
                        action.completed().ended(),
                        action.completed().action().words(),
                        action.outcome(),
                        action.journey().id(),
                        percent(action.before()),
                        percent(action.after()),
                        action.note(),
                        checker.counts());
        debriefs.add("- " + line);
        checker.disagreements().forEach(what -> problems.add(saved.fileName() + ": " + what + ". " + line));
    }

    private static String percent(Optional<Integer> percent) {
        return percent.map(it -> it + "%").orElse("?");
    }

    List<String> problems() {
        return List.copyOf(problems);
    }

    List<String> lines() {
        var lines = new ArrayList<String>();
        ratings.forEach((script, counts) -> lines.add(script + ": " + counts));
        lines.add(actions + " actions checked, " + problems.size() + " problems");
        lines.addAll(problems);
        lines.addAll(debriefs);
        return lines;
    }
}
