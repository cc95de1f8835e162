package onsite.incident.shift;

import java.util.List;
import java.util.Optional;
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
    /// In place of an action's index.
    private static final int NONE = -1;

    /// From this many failed or slow requests on, customers are still affected.
    private static final int AFFECTED_MIN = 2;

    private final OnCallShift shift;
    private final Drill drill;
    private final CustomerImpact impact;
    private final List<CompletedAction> completed;
    private final List<OperatorAction> actions;
    private final boolean fixed;

    private final ActionErrorRates rates;
    private final ActionHarm harms;
    private final int repair;

    /// @param fixed whether the root cause was gone in the end
    ActionEvaluator(OnCallShift shift, boolean fixed) {
        this.shift = shift;
        this.fixed = fixed;
        drill = shift.drill();
        impact = shift.impact();
        completed = shift.completedActions();
        actions = completed.stream().map(CompletedAction::action).toList();
        rates = new ActionErrorRates(shift);
        harms = new ActionHarm(shift, actions, rates);
        repair = repair();
    }

    List<EvaluatedAction> all() {
        return IntStream.range(0, completed.size()).mapToObj(this::evaluate).toList();
    }

    private boolean wasFixedBefore(int index) {
        return drill.isFixedBy(actions.subList(0, index));
    }

    /// Whether the drill's author says that the action fixes or helps. A repeat after the cause is gone doesn't count.
    private boolean isRecommended(int index) {
        OperatorAction action = actions.get(index);
        return (drill.has(action, ActionEffect.FIXES) || drill.has(action, ActionEffect.HELPS))
                && !(wasFixedBefore(index) && actions.subList(0, index).contains(action));
    }

    private boolean fixes(int index) {
        return wasFixedBefore(index + 1) && !wasFixedBefore(index);
    }

    /// Whether an earlier action that works was still taking effect.
    private boolean followsRelief(int index) {
        return IntStream.range(0, index)
                .filter(at -> fixes(at) || isRecommended(at) || drill.has(actions.get(at), ActionEffect.RETURNS))
                .anyMatch(at -> completed.get(at).ended() + OnCallShift.SETTLING
                        > completed.get(index).began());
    }

    private Optional<ActionHarm.Harm> harm(int index) {
        return harms.of(index, fixes(index) || isRecommended(index));
    }

    /// The action that gets the credit for the repair, or [#NONE]. That's the one that removed the cause for good,
    /// unless customers were no better off after it: then it's the one that made up for that.
    private int repair() {
        if (!fixed) {
            return NONE;
        }
        int removal = finalRemovalOfCause();
        if (removal == NONE || worked(removal)) {
            return removal;
        }
        for (int later = removal + 1; later < actions.size(); later++) {
            if (worked(later) && makesUpFor(later, removal)) {
                return later;
            }
        }
        return NONE;
    }

    /// The action after which the cause never came back, or [#NONE].
    private int finalRemovalOfCause() {
        int removal = NONE;
        for (int index = actions.size() - 1; index >= 0 && wasFixedBefore(index + 1); index--) {
            removal = index;
        }
        return removal;
    }

    private boolean makesUpFor(int later, int removal) {
        Optional<ActionHarm.Harm> harm = harm(removal);
        if (harm.isPresent()) {
            return restores(later, harm.get().journey());
        }
        return drill.has(actions.get(later), ActionEffect.FIXES);
    }

    /// The author's description of an action, which only applies while the cause is there.
    private Optional<AuthoredActionOutcome> applicableRemedy(int index) {
        return wasFixedBefore(index) ? Optional.empty() : drill.remedy(actions.get(index));
    }

    private static boolean hasEffect(Optional<AuthoredActionOutcome> remedy, ActionEffect effect) {
        return remedy.isPresent() && remedy.get().effect() == effect;
    }

    private boolean worked(int index) {
        return harm(index).isEmpty() && !fellShort(index);
    }

    private boolean restores(int index, UserJourney journey) {
        return rates.reaches(index, journey)
                && rates.after(index, journey)
                        .filter(after -> after.bad() >= ActionHarm.BAD_REQUESTS_MIN)
                        .isEmpty();
    }

    /// Whether a setting moved in the right direction without helping, and was changed again.
    private boolean fellShort(int index) {
        OperatorAction action = actions.get(index);
        return action.verb() == ActionType.SET
                && drill.has(action, ActionEffect.FIXES)
                && isNoBetter(index)
                && actions.stream().skip(index + 1L).anyMatch(later -> EvaluatedAction.undoes(later, List.of(action)));
    }

    private boolean isNoBetter(int index) {
        return rates.after(index, shift.watched())
                        .filter(after -> after.bad() >= AFFECTED_MIN)
                        .isPresent()
                && !rates.halved(index);
    }

    private EvaluatedAction evaluate(int index) {
        OperatorAction action = actions.get(index);
        Optional<AuthoredActionOutcome> remedy = drill.remedy(action);
        Optional<String> damage = EvaluatedAction.damage(drill, action);
        Optional<ActionHarm.Harm> harm = harm(index);
        if (damage.isPresent()) {
            return measured(index, Outcome.HARMED, damage.get());
        } else if (harm.isPresent()) {
            return harmful(index, harm.get(), applicableRemedy(index));
        } else if (index == repair) {
            String done =
                    fixes(index) || isRecommended(index) ? "That removed the cause." : "That completed the repair.";
            return measured(index, Outcome.FIXED, done + authorsNote(remedy, ActionEffect.FIXES));
        } else if (action.verb() == ActionType.REFUND) {
            return measured(
                    index, Outcome.TIDIED, "That paid back everybody who had been charged too much until then.");
        } else if (fellShort(index)) {
            return measured(index, Outcome.NOTHING, "That was the right setting, but this value didn't help.");
        }
        return fixes(index) ? unconfirmed(index) : harmless(index);
    }

    private EvaluatedAction unconfirmed(int index) {
        String why;
        if (!IntStream.rangeClosed(index + 1, actions.size()).allMatch(this::wasFixedBefore)) {
            why = "you undid it later.";
        } else if (isNoBetter(index)) {
            why = "customers were no better off.";
        } else {
            why = "the shop hadn't been healthy for long enough when the drill ended.";
        }
        return measured(index, Outcome.TIDIED, "That addressed the cause, but " + why);
    }

    private EvaluatedAction harmless(int index) {
        boolean recommended = isRecommended(index);
        CustomerImpact.Count before = rates.before(index, shift.watched());
        Optional<CustomerImpact.Count> after = rates.after(index, shift.watched());
        boolean hurting = before.bad() >= AFFECTED_MIN;
        boolean better = rates.halved(index);
        boolean isCauseGone = wasFixedBefore(index);
        Optional<AuthoredActionOutcome> known = applicableRemedy(index);
        OperatorAction action = actions.get(index);
        // Some repairs take two steps, such as a rollback and then a restart or a refund.
        boolean completes =
                isCauseGone && hurting && (action.verb() == ActionType.RESTART || action.verb() == ActionType.RUN);
        boolean deservesCredit;
        if (isCauseGone) {
            deservesCredit = (completes || recommended) && !followsRelief(index);
        } else {
            deservesCredit = recommended || !followsRelief(index);
        }
        if (better
                && deservesCredit
                && rates.reaches(index, shift.watched())
                && !hasEffect(known, ActionEffect.NOTHING)) {
            return improving(index, known);
        }
        if (hurting && hasEffect(known, ActionEffect.RETURNS) && after.isPresent() && rates.dipped(index, before)) {
            return measured(
                    index,
                    Outcome.RETURNED,
                    "It only helped for a few seconds." + authorsNote(known, ActionEffect.RETURNS));
        }
        if (EvaluatedAction.undoes(action, actions.subList(0, index))) {
            return measured(index, Outcome.TIDIED, "That replaced one of your earlier changes.");
        }
        if (recommended || completes || isBetweenOutAndBack(index)) {
            return measured(
                    index,
                    Outcome.TIDIED,
                    better && !deservesCredit ? "Your earlier action was still taking effect." : "");
        }
        return measured(index, Outcome.NOTHING, whyUseless(index, hurting, better, known));
    }

    private String whyUseless(int index, boolean hurting, boolean better, Optional<AuthoredActionOutcome> known) {
        if (wasFixedBefore(index)) {
            boolean broken = (repair == NONE || index < repair)
                    && !shift.troubled(completed.get(index).began()).isEmpty();
            return broken ? "That didn't solve it." : "You had already dealt with the cause.";
        }
        if (!hurting) {
            return "That didn't remove the cause.";
        }
        if (rates.after(index, shift.watched()).isEmpty()) {
            return "That didn't remove the cause, and you moved on before "
                    + (drill.periodSeconds() > 0
                            ? "the fault had gone through a whole cycle."
                            : "its effect could be measured.");
        }
        return better
                ? "Things improved, but not because of that."
                : "That didn't solve it." + authorsNote(known, ActionEffect.NOTHING) + harms.decline(index);
    }

    /// Taking a server out before restarting it, and putting it back, is the careful way.
    private boolean isBetweenOutAndBack(int index) {
        OperatorAction action = actions.get(index);
        List<OperatorAction> later = actions.subList(index, actions.size());
        return action.verb() == ActionType.TAKE_OUT
                && later.contains(new OperatorAction(ActionType.PUT_BACK, action.target()))
                && later.stream()
                        .takeWhile(it -> it.verb() != ActionType.PUT_BACK)
                        .anyMatch(it -> it.verb() == ActionType.RESTART
                                && action.target().startsWith(it.target()));
    }

    /// When the next action began that could bring the incident back, or the shift ended.
    private int nextRisk(int index) {
        return IntStream.range(index + 1, actions.size())
                .filter(later -> rates.reaches(later, shift.watched()))
                .filter(later -> ActionHarm.RISKY.contains(actions.get(later).verb())
                        || EvaluatedAction.undoes(actions.get(later), actions.subList(0, later)))
                .map(later -> completed.get(later).began())
                .findFirst()
                .orElse(shift.now());
    }

    /// When the error rate was back to half of what it had been before an action that helped; empty if it stayed down.
    private Optional<Integer> relapseTime(int index) {
        int from = completed.get(index).ended() + OnCallShift.SETTLING;
        int percent = rates.before(index, shift.watched()).percent();
        // A mitigation that's known to hold gets a whole cycle to take effect.
        int settled = drill.has(actions.get(index), ActionEffect.HELPS)
                ? rates.window() + drill.periodSeconds()
                : OnCallShift.WINDOW;
        int until = nextRisk(index);
        for (int end = from + settled; end <= until; end++) {
            if (shift.isTroubled(shift.watched(), end)) {
                CustomerImpact.Count recent = impact.of(shift.watched(), end - rates.window(), end);
                if (2 * recent.percent() >= percent) {
                    return Optional.of(end);
                }
            }
        }
        return Optional.empty();
    }

    private EvaluatedAction improving(int index, Optional<AuthoredActionOutcome> known) {
        Optional<Integer> relapse = relapseTime(index);
        if (relapse.isPresent()) {
            int lasted = relapse.get()
                    - OnCallShift.WINDOW / 2
                    - completed.get(index).ended();
            return measured(
                    index,
                    Outcome.RETURNED,
                    "It helped for about " + DebriefPhrases.duration(lasted) + "."
                            + authorsNote(known, ActionEffect.RETURNS));
        }
        if (hasEffect(known, ActionEffect.RETURNS)) {
            return measured(index, Outcome.HELPED, "That bought time, but it didn't remove the cause.");
        }
        String sideEffects = harms.sideEffects(index);
        return sideEffects.isEmpty()
                ? measured(index, Outcome.HELPED, "That helped." + authorsNote(known, ActionEffect.HELPS))
                : measured(
                        index,
                        Outcome.TRADED,
                        "That traded one failure for another." + authorsNote(known, ActionEffect.HELPS) + sideEffects);
    }

    private EvaluatedAction harmful(int index, ActionHarm.Harm harm, Optional<AuthoredActionOutcome> remedy) {
        String note = "It made things worse: " + DebriefPhrases.share(harm.journey(), harm.count())
                + (harm.lasting() ? " afterward." : ".");
        return new EvaluatedAction(
                completed.get(index),
                Outcome.HARMED,
                harm.journey(),
                percent(harm.before()),
                percent(harm.count()),
                note + authorsNote(remedy, ActionEffect.HURTS));
    }

    private static String authorsNote(Optional<AuthoredActionOutcome> remedy, ActionEffect effect) {
        return remedy.filter(it -> it.effect() == effect)
                .map(it -> " " + it.says())
                .orElse("");
    }

    private static Optional<Integer> percent(CustomerImpact.Count count) {
        return count.all() > 0 ? Optional.of(count.percent()) : Optional.empty();
    }

    private EvaluatedAction measured(int index, Outcome outcome, String note) {
        return new EvaluatedAction(
                completed.get(index),
                outcome,
                shift.watched(),
                percent(rates.before(index, shift.watched())),
                rates.after(index, shift.watched()).map(CustomerImpact.Count::percent),
                (note + cost(index) + (outcome == Outcome.FIXED ? harms.lastSpike(index) : "")).strip());
    }

    /// Describes the failures during a fix, or during another action that raised the error rate.
    private String cost(int index) {
        CompletedAction current = completed.get(index);
        var text = new StringBuilder();
        for (UserJourney journey : UserJourney.OF_CUSTOMERS) {
            CustomerImpact.Count running = impact.of(journey, current.began(), current.ended());
            // Requests that wait for a server's restart only end after it.
            boolean lags = running.bad() < ActionHarm.BAD_REQUESTS_MIN && current.ended() > current.began() + 1;
            CustomerImpact.Count during = lags ? rates.during(index, journey) : running;
            CustomerImpact.Count before = rates.worstBefore(index, journey);
            boolean rose = before.all() > 0 && during.percent() >= before.percent() + ActionHarm.WORSE;
            if (during.bad() >= ActionHarm.BAD_REQUESTS_MIN
                    && ActionHarm.RISKY.contains(current.action().verb())
                    && rates.reaches(index, journey)
                    && (rose || (fixes(index) && journey != shift.watched()))) {
                text.append(lags ? " During it and just afterward, " : " While it ran, ")
                        .append(DebriefPhrases.share(journey, during))
                        .append(rose ? ", up from " + before.percent() + "% just before." : ".");
            }
        }
        return text.toString();
    }
}
