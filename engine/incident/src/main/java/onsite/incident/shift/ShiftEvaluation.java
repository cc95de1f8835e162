package onsite.incident.shift;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import onsite.exercise.text.HumanFormat;
import onsite.incident.drill.ActionType;
import onsite.incident.drill.Drill;
import onsite.incident.drill.FeatureFlag;
import onsite.incident.drill.IncidentSignal;
import onsite.incident.drill.OperatorAction;
import onsite.incident.drill.UserJourney;

/// Evaluates a candidate's incident response from the record of a shift.
public final class ShiftEvaluation {

    /// Seconds from pinning the evidence to acting that count as hesitation. Reading and deciding take a while.
    private static final int HESITATION = 30;

    /// Seconds of hesitation that cost the best rating.
    private static final int DELAY = 120;

    private final OnCallShift shift;
    private final int calmSince;
    private final boolean fine;
    private final boolean fixed;
    private final List<EvaluatedAction> actions;
    private final GradedDiagnosis diagnosis;

    public ShiftEvaluation(OnCallShift shift) {
        this.shift = shift;
        Drill drill = shift.drill();
        calmSince = shift.calmSince();
        boolean removed = drill.isFixedBy(shift.completedActions().stream()
                .map(OnCallShift.CompletedAction::action)
                .toList());
        // Without a fix, a few healthy seconds prove nothing.
        int needed = removed ? Math.max(OnCallShift.SETTLING, drill.periodSeconds()) : shift.lastMinute();
        fine = shift.now() - calmSince >= needed || shift.ending().equals(Optional.of(ShiftEvent.Ending.HELD));
        fixed = removed && fine;
        actions = new ActionEvaluator(shift, fixed).all();
        diagnosis = GradedDiagnosis.of(drill, shift.last(ShiftEvent.Cause.class));
    }

    public OnCallShift shift() {
        return shift;
    }

    public List<EvaluatedAction> actions() {
        return actions;
    }

    public GradedDiagnosis diagnosis() {
        return diagnosis;
    }

    /// Whether it's fair to rate the shift: the alert fired, and nothing cut it short.
    public boolean counts() {
        return shift.paged().isPresent()
                && (fixed
                        || shift.ending()
                                .filter(it -> it == ShiftEvent.Ending.HELD || it == ShiftEvent.Ending.STOPPED)
                                .isPresent());
    }

    public DrillRating rating() {
        return new DrillRating(
                fine,
                fixed,
                diagnosis.isRight(),
                proof().isPresent(),
                (int) actions.stream()
                        .filter(action -> action.outcome() == EvaluatedAction.Outcome.HARMED)
                        .count(),
                (int) actions.stream()
                        .filter(action -> action.outcome().isWasted())
                        .count(),
                knew().flatMap(at -> relief(at).map(action -> action.began() - at))
                                .orElse(0)
                        >= DELAY,
                blind(),
                new ShiftLapses(shift).all());
    }

    /// Counts the tries up to the fix, if the evidence was pinned only afterward. A removed pin still counts as
    /// evidence.
    private int blind() {
        Optional<Integer> evidence = shift.all(ShiftEvent.Pin.class).stream()
                .filter(this::proves)
                .findFirst()
                .map(ShiftEvent::second);
        return repaired()
                .filter(at -> evidence.filter(pinned -> pinned > at).isPresent())
                .map(_ -> EvaluatedAction.tries(
                        actions.stream().map(EvaluatedAction::outcome).toList()))
                .orElse(0);
    }

    /// Returns the signals that a pin shows, decisive ones first.
    List<IncidentSignal> signals(ShiftEvent.Pin pin) {
        return shift.drill().signals().stream()
                .filter(signal -> pin.signals().contains(signal.id()))
                .sorted(Comparator.comparing(signal -> !signal.decides()))
                .toList();
    }

    private Stream<ShiftEvent.Pin> proofs() {
        return shift.pins().stream().filter(this::proves);
    }

    /// A change doesn't, because anybody can pin the latest ones, unless the drill has no other clue.
    private boolean proves(ShiftEvent.Pin pin) {
        return signals(pin).stream().anyMatch(IncidentSignal::decides)
                && !(pin.isChange() && shift.drill().hasSymptom());
    }

    /// The first pin that points to the cause.
    Optional<ShiftEvent.Pin> proof() {
        return proofs().findFirst();
    }

    /// Returns when the candidate pinned the evidence, if they diagnosed it correctly but hesitated to act while
    /// customers were affected.
    public Optional<Integer> knew() {
        return proofs().map(ShiftEvent::second)
                .filter(at -> at >= shift.paged().orElse(Integer.MAX_VALUE))
                .findFirst()
                .filter(at -> diagnosis.isRight()
                        && !shift.troubled(at + OnCallShift.SETTLING).isEmpty())
                .filter(at -> relief(at)
                        .filter(action -> action.began() - at >= HESITATION
                                && shift.impact().suffered(at, action.began()) > 0)
                        .isPresent());
    }

    /// Returns the first helpful action that hadn't already taken effect by this second.
    private Optional<EvaluatedAction> relief(int from) {
        return actions.stream()
                .filter(action ->
                        action.outcome().isRelief() && action.completed().ended() + OnCallShift.WINDOW >= from)
                .findFirst();
    }

    /// Returns when the shop recovered for good.
    public Optional<Integer> recovered() {
        return Optional.of(calmSince).filter(at -> fine && at >= shift.paged().orElse(Integer.MAX_VALUE));
    }

    /// Returns when the action that removed the root cause finished.
    public Optional<Integer> repaired() {
        return actions.stream()
                .filter(action -> action.outcome() == EvaluatedAction.Outcome.FIXED)
                .findFirst()
                .map(action -> action.completed().ended());
    }

    public String headline() {
        if (shift.paged().isEmpty()) {
            return "The drill ended before the pager rang";
        }
        if (!counts()) {
            return "The drill was cut short";
        }
        DrillRating rating = rating();
        if (!fine) {
            if (actions.isEmpty()) {
                return "You stopped before you tried anything";
            }
            return shift.troubled(shift.now()).isEmpty()
                    ? "You stopped before it was clearly over"
                    : "It was still broken when you stopped";
        }
        if (!fixed) {
            return actions.stream().anyMatch(action -> action.outcome().isRelief())
                    ? "You stopped the symptoms, but not the cause"
                    : "Things calmed down, but the cause is still there";
        }
        return headlineAfterRepair(rating);
    }

    private String headlineAfterRepair(DrillRating rating) {
        if (rating.isGuessing()) {
            return "You fixed it, but " + rating.wasted() + " of your " + actions.size() + " actions did no good";
        }
        if (!rating.named()) {
            return diagnosis.what().right()
                    ? "You fixed it, and named part of the cause"
                    : "You fixed it, but missed the cause";
        }
        if (!rating.proven()) {
            return !shift.pins().isEmpty() && shift.pins().stream().allMatch(ShiftEvent.Pin::isChange)
                    ? "You fixed it, but pinned only suspects"
                    : "You fixed it, but pinned no evidence for the cause";
        }
        if (!rating.lapses().isEmpty() && rating.harmful() == 0) {
            return "You fixed it, but " + rating.lapses().getFirst().replaceFirst(", although .*", "");
        }
        Optional<String> hesitation = knew().map(this::hesitation);
        if (hesitation.isPresent()) {
            return hesitation.get();
        }
        if (rating.harmful() > 0) {
            return "You fixed it, but did harm along the way";
        }
        if (rating.blind() > 0) {
            return "You fixed it, and found the evidence afterward";
        }
        return "You found the cause and fixed it";
    }

    private String hesitation(int knew) {
        int acted = relief(knew).orElseThrow().began();
        boolean idle = actions.stream().noneMatch(action -> action.began() >= knew && action.began() < acted);
        return "You knew the cause %s before you %s"
                .formatted(DebriefPhrases.duration(acted - knew), idle ? "acted" : "took the action that helped");
    }

    /// Summarizes the customer impact, and names the features that the candidate left off.
    public String lead() {
        String summary = shift.impact().summary() + ".";
        return knew().map(at -> "%s For %s of them, you had already pinned the evidence."
                                .formatted(
                                        summary,
                                        DebriefPhrases.number(shift.impact().suffered(at, shift.now()))))
                        .orElse(summary)
                + leftOff();
    }

    private String leftOff() {
        List<OperatorAction> done = shift.completedActions().stream()
                .map(OnCallShift.CompletedAction::action)
                .toList();
        List<String> off = Stream.of(FeatureFlag.values())
                .filter(FeatureFlag::isUsuallyOn)
                .map(FeatureFlag::id)
                .filter(flag -> done.lastIndexOf(new OperatorAction(ActionType.SWITCH_OFF, flag))
                        > done.lastIndexOf(new OperatorAction(ActionType.SWITCH_ON, flag)))
                .map(flag -> "“" + flag + "”")
                .toList();
        return off.isEmpty() ? "" : " You left " + HumanFormat.list(off) + " switched off.";
    }

    /// Describes the customer impact with times, for the postmortem.
    public String impact() {
        CustomerImpact impact = shift.impact();
        if (impact.hit().isEmpty()) {
            return "No customer was affected.";
        }
        List<Integer> bad = impact.badSeconds();
        List<String> parts = new ArrayList<>();
        for (UserJourney journey : impact.hit()) {
            CustomerImpact.Count count = impact.of(journey, bad.getFirst(), bad.getLast() + 1);
            String share = DebriefPhrases.number(count.bad()) + " of " + DebriefPhrases.number(count.all());
            parts.add(share + " " + journey.plural() + " " + DebriefPhrases.fate(journey, count));
        }
        return "From %s to %s, %s."
                .formatted(shift.clock(bad.getFirst()), shift.clock(bad.getLast() + 1), HumanFormat.list(parts));
    }

    /// Signals that point to the cause, and that no pin shows.
    public List<IncidentSignal> missed() {
        return shift.drill().signals().stream()
                .filter(signal -> signal.decides()
                        && shift.pins().stream().noneMatch(pin -> signals(pin).contains(signal)))
                .toList();
    }
}
