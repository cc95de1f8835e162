package onsite.incident.shift;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import onsite.incident.drill.ActionEffect;
import onsite.incident.drill.ActionType;
import onsite.incident.drill.AuthoredActionOutcome;
import onsite.incident.drill.Drill;
import onsite.incident.drill.OperatorAction;
import onsite.incident.drill.UserJourney;
import onsite.incident.shift.EvaluatedAction.Outcome;
import onsite.incident.shift.OnCallShift.CompletedAction;

/// Determines each action's outcome. Measurements come first: the author's explanation is added only where the shop
/// behaved as it says.
final class ActionEvaluator {

    /// The rise in the error rate, in percentage points, that counts as harm.
    private static final int WORSE = 25;

    private static final int WORSE_AS_EXPECTED = 10;

    /// An incident can get worse by itself, so only these are blamed when that happens.
    private static final Set<ActionType> RISKY = Set.of(
            ActionType.ROLL_BACK,
            ActionType.DEPLOY,
            ActionType.RESTART,
            ActionType.TAKE_OUT,
            ActionType.SET,
            ActionType.RUN);

    private final OnCallShift shift;
    private final Drill drill;
    private final CustomerImpact impact;
    private final List<CompletedAction> completed;
    private final List<OperatorAction> actions;
    private final boolean fixed;

    private final ActionErrorRates measures;

    /// @param fixed whether the root cause was gone in the end
    ActionEvaluator(OnCallShift shift, boolean fixed) {
        this.shift = shift;
        this.fixed = fixed;
        drill = shift.drill();
        impact = shift.impact();
        completed = shift.completedActions();
        actions = completed.stream().map(CompletedAction::action).toList();
        measures = new ActionErrorRates(shift);
    }

    List<EvaluatedAction> all() {
        return IntStream.range(0, completed.size()).mapToObj(this::evaluate).toList();
    }

    private boolean wasFixedBefore(int index) {
        return drill.isFixedBy(actions.subList(0, index));
    }

    private boolean isRecommended(int index) {
        return drill.remedy(actions.get(index))
                .filter(it -> it.effect() == ActionEffect.FIXES || it.effect() == ActionEffect.HELPS)
                .isPresent();
    }

    private boolean fixes(int index) {
        return wasFixedBefore(index + 1) && !wasFixedBefore(index);
    }

    /// Whether an earlier action that works was still taking effect.
    private boolean followsRelief(int index) {
        return IntStream.range(0, index)
                .filter(at -> fixes(at) || isRecommended(at))
                .anyMatch(at -> completed.get(at).ended() + OnCallShift.SETTLING
                        > completed.get(index).began());
    }

    private EvaluatedAction evaluate(int index) {
        OperatorAction action = actions.get(index);
        Optional<AuthoredActionOutcome> remedy = drill.remedy(action);
        Optional<String> damage = EvaluatedAction.damage(drill, action);
        if (damage.isPresent()) {
            return measured(index, Outcome.HARMED, damage.get());
        }
        boolean recommended = isRecommended(index);
        if (fixes(index)) {
            return fixing(index, remedy);
        }
        Optional<EvaluatedAction> harm = recommended ? Optional.empty() : harm(index, remedy);
        return harm.orElseGet(() -> harmless(index, remedy, recommended));
    }

    private EvaluatedAction fixing(int index, Optional<AuthoredActionOutcome> remedy) {
        boolean stayed = IntStream.rangeClosed(index + 1, actions.size()).allMatch(this::wasFixedBefore);
        if (fixed && stayed) {
            return measured(index, Outcome.FIXED, "That removed the cause." + says(remedy, ActionEffect.FIXES));
        }
        return measured(
                index,
                Outcome.TIDIED,
                stayed
                        ? "That addressed the cause, but the shop hadn't been healthy for long enough when the drill ended."
                        : "That addressed the cause, but you undid it later.");
    }

    private EvaluatedAction harmless(int index, Optional<AuthoredActionOutcome> remedy, boolean recommended) {
        CustomerImpact.Count before = measures.before(index, shift.watched());
        Optional<CustomerImpact.Count> after = measures.after(index);
        boolean hurting = before.bad() >= 2;
        boolean better = hurting
                && after.filter(it -> 2 * it.percent() < before.percent()).isPresent();
        boolean gone = wasFixedBefore(index);
        Optional<AuthoredActionOutcome> known = remedy.filter(_ -> !gone);
        OperatorAction action = actions.get(index);
        // Some repairs take two steps, such as a rollback and then a restart or a refund.
        boolean completes = gone && hurting && (action.verb() == ActionType.RESTART || action.verb() == ActionType.RUN);
        boolean own = gone ? (completes || recommended) && !followsRelief(index) : recommended || !followsRelief(index);
        if (better && own && !known.map(AuthoredActionOutcome::effect).equals(Optional.of(ActionEffect.NOTHING))) {
            return improving(index, known);
        }
        if (hurting
                && known.map(AuthoredActionOutcome::effect).equals(Optional.of(ActionEffect.RETURNS))
                && after.isPresent()
                && measures.dipped(index, before)) {
            return measured(
                    index, Outcome.RETURNED, "It only helped for a few seconds." + says(known, ActionEffect.RETURNS));
        }
        if (EvaluatedAction.undoes(action, actions.subList(0, index))) {
            return measured(index, Outcome.TIDIED, "That replaced one of your earlier changes.");
        }
        if (recommended || completes || isBetweenOutAndBack(index)) {
            return measured(
                    index, Outcome.TIDIED, better && !own ? "Your earlier action was still taking effect." : "");
        }
        return measured(index, Outcome.NOTHING, useless(index, hurting, better, known));
    }

    private String useless(int index, boolean hurting, boolean better, Optional<AuthoredActionOutcome> known) {
        if (wasFixedBefore(index)) {
            return "You had already dealt with the cause.";
        }
        if (!hurting) {
            return "That didn't remove the cause.";
        }
        if (measures.after(index).isEmpty()) {
            return "That didn't remove the cause, and you moved on before its effect could be measured.";
        }
        return better
                ? "Things improved, but not because of that."
                : "That didn't solve it." + says(known, ActionEffect.NOTHING);
    }

    /// Taking a server out before restarting it, and putting it back, is the careful way.
    private boolean isBetweenOutAndBack(int index) {
        OperatorAction action = actions.get(index);
        return action.verb() == ActionType.TAKE_OUT
                && actions.subList(index, actions.size())
                        .contains(new OperatorAction(ActionType.PUT_BACK, action.target()));
    }

    private EvaluatedAction improving(int index, Optional<AuthoredActionOutcome> known) {
        int from = completed.get(index).ended() + OnCallShift.SETTLING;
        int percent = measures.before(index, shift.watched()).percent();
        Optional<Integer> back = IntStream.rangeClosed(from + OnCallShift.WINDOW, measures.next(index))
                .filter(end -> shift.isTroubled(shift.watched(), end))
                .filter(end -> 2
                                * impact.of(shift.watched(), end - measures.window(), end)
                                        .percent()
                        >= percent)
                .boxed()
                .findFirst();
        if (back.isPresent()) {
            int lasted =
                    back.get() - OnCallShift.WINDOW / 2 - completed.get(index).ended();
            return measured(
                    index,
                    Outcome.RETURNED,
                    "It helped for about " + DebriefPhrases.duration(lasted) + "." + says(known, ActionEffect.RETURNS));
        }
        boolean buysTime =
                known.filter(it -> it.effect() == ActionEffect.RETURNS).isPresent();
        return measured(
                index,
                Outcome.HELPED,
                buysTime
                        ? "That bought time, but it didn't remove the cause."
                        : "That helped." + says(known, ActionEffect.HELPS));
    }

    private Optional<EvaluatedAction> harm(int index, Optional<AuthoredActionOutcome> remedy) {
        CompletedAction current = completed.get(index);
        boolean expected =
                remedy.filter(it -> it.effect() == ActionEffect.HURTS).isPresent();
        if (!expected && !RISKY.contains(current.action().verb())) {
            return Optional.empty();
        }
        int to = Math.max(current.ended() + 1, Math.min(current.ended() + OnCallShift.SETTLING, measures.next(index)));
        for (UserJourney journey : UserJourney.OF_CUSTOMERS) {
            CustomerImpact.Count during = impact.of(journey, current.began(), to);
            CustomerImpact.Count before = measures.before(index, journey);
            // An error rate that the fault has already reached isn't blamed on the action.
            int usual = journey == shift.watched() && !expected && !wasFixedBefore(index)
                    ? measures.worst(journey, current.began())
                    : before.percent();
            boolean proven = journey == shift.watched() && remedy.isPresent() && !expected && !wasFixedBefore(index);
            if (!proven && during.bad() >= 3 && during.percent() >= usual + (expected ? WORSE_AS_EXPECTED : WORSE)) {
                String note = "It made things worse: " + DebriefPhrases.share(journey, during) + ".";
                return Optional.of(new EvaluatedAction(
                        current,
                        Outcome.HARMED,
                        journey,
                        percent(before),
                        percent(during),
                        note + says(remedy.filter(_ -> !wasFixedBefore(index)), ActionEffect.HURTS)));
            }
        }
        return Optional.empty();
    }

    private static String says(Optional<AuthoredActionOutcome> remedy, ActionEffect effect) {
        return remedy.filter(it -> it.effect() == effect)
                .map(it -> " " + it.says())
                .orElse("");
    }

    private static Optional<Integer> percent(CustomerImpact.Count count) {
        return Optional.of(count.percent()).filter(_ -> count.all() > 0);
    }

    private EvaluatedAction measured(int index, Outcome outcome, String note) {
        return new EvaluatedAction(
                completed.get(index),
                outcome,
                shift.watched(),
                percent(measures.before(index, shift.watched())),
                measures.after(index).map(CustomerImpact.Count::percent),
                (note + cost(index)).strip());
    }

    /// Describes the failures during a fix, or during another action that raised the error rate.
    private String cost(int index) {
        CompletedAction current = completed.get(index);
        var text = new StringBuilder();
        for (UserJourney journey : UserJourney.OF_CUSTOMERS) {
            CustomerImpact.Count during = impact.of(journey, current.began(), current.ended());
            CustomerImpact.Count before = measures.before(index, journey);
            boolean rose = before.all() > 0 && during.percent() >= before.percent() + WORSE;
            if (during.bad() >= 3 && RISKY.contains(current.action().verb()) && (rose || fixes(index))) {
                text.append(" While it ran, ")
                        .append(DebriefPhrases.share(journey, during))
                        .append(rose ? ", up from " + before.percent() + "% just before." : ".");
            }
        }
        return text.toString();
    }
}
