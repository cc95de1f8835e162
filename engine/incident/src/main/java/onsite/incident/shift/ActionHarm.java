package onsite.incident.shift;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import onsite.incident.drill.ActionEffect;
import onsite.incident.drill.ActionType;
import onsite.incident.drill.Drill;
import onsite.incident.drill.OperatorAction;
import onsite.incident.drill.UserJourney;

/// Finds the customers that an action harmed, by the action's index.
///
/// @param actions of the whole shift
record ActionHarm(OnCallShift shift, List<OperatorAction> actions, ActionErrorRates rates) {
    /// The rise in the error rate, in percentage points, that counts as harm.
    static final int WORSE = 25;

    /// The smaller rise that's enough if the drill's author says that the action hurts.
    private static final int WORSE_AS_EXPECTED = 10;

    /// Fewer failed or slow requests than this are noise.
    static final int BAD_REQUESTS_MIN = 3;

    /// An incident can get worse by itself, so only these are blamed when that happens.
    static final Set<ActionType> RISKY = Set.of(
            ActionType.ROLL_BACK,
            ActionType.DEPLOY,
            ActionType.RESTART,
            ActionType.TAKE_OUT,
            ActionType.SET,
            ActionType.RUN);

    /// @param lasting whether it went on after the action had settled
    record Harm(UserJourney journey, CustomerImpact.Count before, CustomerImpact.Count count, boolean lasting) {}

    /// Looks for lasting harm first, then for harm while the action ran, then for a brief peak.
    ///
    /// @param isRepair whether the action is a repair, which isn't blamed for the downtime that it takes
    Optional<Harm> of(int index, boolean isRepair) {
        boolean expected = isExpectedToHurt(index);
        List<UserJourney> reached = UserJourney.OF_CUSTOMERS.stream()
                .filter(journey -> rates.reaches(index, journey))
                .toList();
        List<UserJourney> journeys = expected ? List.copyOf(UserJourney.OF_CUSTOMERS) : reached;

        Optional<Harm> harm = firstHarm(journeys, journey -> lastingHarm(index, journey));
        boolean isBlamedForDowntime = expected || (!isRepair && isRisky(index));
        if (harm.isEmpty() && isBlamedForDowntime) {
            harm = firstHarm(journeys, journey -> temporaryHarm(index, journey, rates.during(index, journey)));
        }
        if (harm.isEmpty() && expected) {
            harm = firstHarm(reached, journey -> temporaryHarm(index, journey, rates.peak(index, journey)));
        }
        return harm;
    }

    private static Optional<Harm> firstHarm(List<UserJourney> journeys, Function<UserJourney, Optional<Harm>> find) {
        return journeys.stream().map(find).flatMap(Optional::stream).findFirst();
    }

    private boolean isExpectedToHurt(int index) {
        return shift.drill().has(actions.get(index), ActionEffect.HURTS);
    }

    private boolean isRisky(int index) {
        return RISKY.contains(actions.get(index).verb());
    }

    private boolean isIntermittent() {
        return shift.drill().periodSeconds() > 0;
    }

    /// Describes what a mitigation costs on other journeys, if that's too little to count as harm.
    String sideEffects(int index) {
        return UserJourney.OF_CUSTOMERS.stream()
                .filter(journey -> journey != shift.watched() && rates.reaches(index, journey))
                .map(journey -> describeRise(index, journey))
                .collect(Collectors.joining());
    }

    /// Gives the numbers if the alert's journey was worse after an action, without blaming it: the fault may have
    /// grown. Empty for an intermittent fault, which comes back anyway.
    String decline(int index) {
        return isIntermittent() ? "" : describeRise(index, shift.watched());
    }

    /// Empty unless the journey's error rate was higher after the action than before it.
    private String describeRise(int index, UserJourney journey) {
        int percentBefore = rates.worstBefore(index, journey).percent();
        return rates.after(index, journey)
                .filter(after -> roseBy(WORSE_AS_EXPECTED, percentBefore, after))
                .map(after -> describe(journey, after))
                .orElse("");
    }

    /// Describes a spike that an intermittent fault still had after its repair.
    String lastSpike(int index) {
        if (!isIntermittent()) {
            return "";
        }
        int from = shift.completedActions().get(index).ended() + OnCallShift.SETTLING;
        int to = Math.min(from + OnCallShift.SETTLING, rates.next(index, shift.watched()));
        CustomerImpact.Count after = shift.impact().of(shift.watched(), from, Math.max(from, to));
        int percentBefore = rates.before(index, shift.watched()).percent();
        return roseBy(WORSE_AS_EXPECTED, percentBefore, after) ? describe(shift.watched(), after) : "";
    }

    private static String describe(UserJourney journey, CustomerImpact.Count after) {
        return " Afterward, " + DebriefPhrases.share(journey, after) + ".";
    }

    private static boolean roseBy(int points, int percentBefore, CustomerImpact.Count after) {
        return after.bad() >= BAD_REQUESTS_MIN && after.percent() >= percentBefore + points;
    }

    private boolean isCauseGone(int index) {
        return shift.drill().isFixedBy(actions.subList(0, index));
    }

    private Optional<Harm> lastingHarm(int index, UserJourney journey) {
        boolean undoes = EvaluatedAction.undoes(actions.get(index), actions.subList(0, index));
        if (!undoes && !isRisky(index)) {
            return Optional.empty();
        }
        // While the cause is there, the alert's journey gets worse by itself, unless a mitigation held it back.
        if (!undoes && isStillFaulty(index, journey)) {
            return Optional.empty();
        }
        CustomerImpact.Count before = rates.worstBefore(index, journey);
        return rates.after(index, journey)
                .filter(after -> roseBy(WORSE, before.percent(), after))
                .map(after -> new Harm(journey, before, after, /* lasting= */ true));
    }

    private Optional<Harm> temporaryHarm(int index, UserJourney journey, CustomerImpact.Count count) {
        boolean expected = isExpectedToHurt(index);
        CustomerImpact.Count before = expected ? rates.before(index, journey) : rates.worstBefore(index, journey);
        int baseline = before.percent();
        if (!expected && isStillFaulty(index, journey)) {
            if (isExcused(actions.get(index))) {
                return Optional.empty();
            }
            // An error rate that the fault has already reached isn't blamed on the action.
            baseline = rates.worst(journey, shift.completedActions().get(index).began());
        }
        if (!roseBy(expected ? WORSE_AS_EXPECTED : WORSE, baseline, count)) {
            return Optional.empty();
        }
        return Optional.of(new Harm(journey, before, count, /* lasting= */ false));
    }

    private boolean isStillFaulty(int index, UserJourney journey) {
        return journey == shift.watched() && !isCauseGone(index);
    }

    /// Whether the fault itself explains more failures: it's one that builds up, like a leak, or the drill's file lists
    /// an action that stops no server.
    private boolean isExcused(OperatorAction action) {
        Drill drill = shift.drill();
        boolean buildsUp = drill.remedies().stream().anyMatch(it -> it.effect() == ActionEffect.RETURNS);
        return switch (action.verb()) {
            case TAKE_OUT -> false;
            case ROLL_BACK, DEPLOY, RESTART -> buildsUp;
            default -> buildsUp || drill.remedy(action).isPresent();
        };
    }
}
