package onsite.incident.drill;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import onsite.exercise.Difficulty;
import onsite.exercise.Slug;

/// An incident exercise: the fault in the shop, its symptoms, and the actions that help.
///
/// @param question the symptom, without spoilers
/// @param handover a colleague's note from before the on-call shift
/// @param periodSeconds the period of an intermittent fault; 0 for a steady one
/// @param remedies the file's `actions`
/// @param alertLine in the drill's file
public record Drill(
        Slug slug,
        String name,
        Difficulty difficulty,
        int minutes,
        List<String> topics,
        String question,
        String handover,
        ShopScenario scenario,
        int periodSeconds,
        List<IncidentSignal> signals,
        List<AuthoredActionOutcome> remedies,
        RootCause cause,
        List<FollowUp> followUps,
        Postmortem postmortem,
        int alertLine) {
    public Drill {
        topics = List.copyOf(topics);
        signals = List.copyOf(signals);
        remedies = List.copyOf(remedies);
        followUps = List.copyOf(followUps);
    }

    /// @param touches the points that a good answer mentions
    public record FollowUp(String asks, List<String> touches) {
        public FollowUp {
            touches = List.copyOf(touches);
        }
    }

    /// Model action items: one each to prevent, detect and contain the incident.
    public record Postmortem(String prevent, String notice, String limit) {}

    /// Returns the drill's path, relative to the content folder.
    public Path file() {
        return DrillCatalog.file(slug);
    }

    /// The drill as one shift has it: with [RoutineChanges] among its own, and a longer calm start.
    ///
    /// @param seed 0 for the drill as its file has it
    public Drill drawn(int seed) {
        if (seed == 0) {
            return this;
        }
        List<ScriptedEvent> world = scenario.world().stream()
                .map(event -> event.delayed(ShopScenario.LEAD_IN_SECONDS))
                .toList();
        var shift = new ShopScenario(
                scenario.clock(), scenario.alert(), scenario.setup(), world, RoutineChanges.draw(this, seed));
        return new Drill(
                slug,
                name,
                difficulty,
                minutes,
                topics,
                question,
                handover,
                shift,
                periodSeconds,
                signals,
                remedies,
                cause,
                followUps,
                postmortem,
                alertLine);
    }

    /// Returns the author's assessment of an action; empty if the file doesn't list it.
    public Optional<AuthoredActionOutcome> remedy(OperatorAction done) {
        ShopConfiguration start = scenario.afterEvents();
        return remedies.stream()
                .filter(each -> each.action().equals(done))
                .findFirst()
                .or(() -> remedies.stream()
                        .filter(each -> each.covers(done, start))
                        .findFirst());
    }

    /// Whether these actions removed the root cause: one of them `fixes` it or rolls back the bad release, and no
    /// later one undoes that. A value can move in the right direction and still fall short, so also check that
    /// customers are fine.
    ///
    /// @param done the actions that the shop accepted, in order
    public boolean isFixedBy(List<OperatorAction> done) {
        return hasFix(done) || isRolledBackPastTheCause(done);
    }

    /// Whether something besides the change log points to the cause.
    public boolean hasSymptom() {
        return signals.stream()
                .filter(IncidentSignal::decides)
                .flatMap(signal -> signal.when().stream())
                .anyMatch(clue -> clue.kind() != Evidence.Kind.CHANGE);
    }

    /// Whether the file lists an action with this effect.
    public boolean has(OperatorAction action, ActionEffect effect) {
        return remedy(action).filter(each -> each.effect() == effect).isPresent();
    }

    private boolean hasFix(List<OperatorAction> done) {
        var latest = new HashMap<String, OperatorAction>();
        done.forEach(action -> latest.put(action.subject(), action));
        return latest.values().stream()
                .anyMatch(action -> action.verb() != ActionType.ROLL_BACK && has(action, ActionEffect.FIXES));
    }

    private boolean isRolledBackPastTheCause(List<OperatorAction> done) {
        return scenario.changes().stream()
                .filter(change -> cause.since().contains(change.id()))
                .flatMap(change -> change.release().stream())
                .anyMatch(guilty -> running(guilty.service(), done) < guilty.number());
    }

    private int running(ShopService service, List<OperatorAction> done) {
        int release = scenario.releases().deployed(service);
        for (OperatorAction action : done) {
            if (action.equals(new OperatorAction(ActionType.ROLL_BACK, service.id()))) {
                release--;
            } else if (action.equals(new OperatorAction(ActionType.DEPLOY, service.id()))) {
                release = scenario.releases().newest(service);
            }
        }
        return release;
    }

    /// Returns the choices for what triggered the incident: every visible change, newest first, then the generic
    /// triggers.
    public List<RootCause.Choice> sinceChoices() {
        var choices = new ArrayList<RootCause.Choice>();
        scenario.world().reversed().stream()
                .filter(event -> event.by().isPresent())
                .forEach(event -> choices.add(new RootCause.Choice(event.id(), event.what())));
        scenario.changes().stream()
                .filter(change -> change.ago().isPresent())
                .forEach(change -> choices.add(new RootCause.Choice(
                        change.id(),
                        change.release().isPresent()
                                ? "Release " + change.id() + ": " + change.what()
                                : change.what())));
        Stream.of(RootCause.Trigger.values()).forEach(trigger -> choices.add(trigger.choice()));
        return choices;
    }
}
