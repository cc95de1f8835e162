package onsite.incident.shift;

import java.util.List;
import java.util.Optional;
import java.util.Set;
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

    private static final int WORSE_AS_EXPECTED = 10;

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

    /// @param needed whether the action is a repair, which isn't blamed for the downtime that it takes
    Optional<Harm> of(int index, boolean needed) {
        boolean expected = shift.drill().has(actions.get(index), ActionEffect.HURTS);
        List<UserJourney> journeys = UserJourney.OF_CUSTOMERS.stream()
                .filter(it -> expected || rates.reaches(index, it))
                .toList();
        return journeys.stream()
                .flatMap(journey -> afterward(index, journey).stream())
                .findFirst()
                .or(() -> journeys.stream()
                        .filter(_ -> expected
                                || (!needed && RISKY.contains(actions.get(index).verb())))
                        .flatMap(journey -> meanwhile(index, journey, rates.during(index, journey)).stream())
                        .findFirst())
                .or(() -> journeys.stream()
                        .filter(journey -> expected && rates.reaches(index, journey))
                        .flatMap(journey -> meanwhile(index, journey, rates.peak(index, journey)).stream())
                        .findFirst());
    }

    /// Describes what a mitigation costs on other journeys, if that's too little to count as harm.
    String sideEffects(int index) {
        return UserJourney.OF_CUSTOMERS.stream()
                .filter(journey -> journey != shift.watched() && rates.reaches(index, journey))
                .flatMap(journey -> rates
                        .after(index, journey)
                        .filter(after -> after.bad() >= 3
                                && after.percent()
                                        >= rates.worstBefore(index, journey).percent() + WORSE_AS_EXPECTED)
                        .map(after -> " Afterward, " + DebriefPhrases.share(journey, after) + ".")
                        .stream())
                .collect(Collectors.joining());
    }

    /// Gives the numbers if the alert's journey was worse after an action, without blaming it: the fault may have
    /// grown.
    /// An intermittent fault comes back anyway.
    String decline(int index) {
        int before = rates.worstBefore(index, shift.watched()).percent();
        return rates.after(index, shift.watched())
                .filter(after -> shift.drill().periodSeconds() == 0 && isWorse(before, after))
                .map(after -> " Afterward, " + DebriefPhrases.share(shift.watched(), after) + ".")
                .orElse("");
    }

    /// Describes a spike that an intermittent fault still had after its repair.
    String lastSpike(int index) {
        int from = shift.completedActions().get(index).ended() + OnCallShift.SETTLING;
        int to = Math.min(from + OnCallShift.SETTLING, rates.next(index, shift.watched()));
        CustomerImpact.Count after = shift.impact().of(shift.watched(), from, Math.max(from, to));
        return shift.drill().periodSeconds() > 0
                        && isWorse(rates.before(index, shift.watched()).percent(), after)
                ? " Afterward, " + DebriefPhrases.share(shift.watched(), after) + "."
                : "";
    }

    private static boolean isWorse(int percentBefore, CustomerImpact.Count after) {
        return after.bad() >= 3 && after.percent() >= percentBefore + WORSE_AS_EXPECTED;
    }

    private boolean isCauseGone(int index) {
        return shift.drill().isFixedBy(actions.subList(0, index));
    }

    /// While the cause is there, the alert's journey gets worse by itself, unless a mitigation held it back.
    private Optional<Harm> afterward(int index, UserJourney journey) {
        boolean undoes = EvaluatedAction.undoes(actions.get(index), actions.subList(0, index));
        boolean steady = undoes || isCauseGone(index);
        if (!(undoes || RISKY.contains(actions.get(index).verb())) || (journey == shift.watched() && !steady)) {
            return Optional.empty();
        }
        CustomerImpact.Count before = rates.worstBefore(index, journey);
        return rates.after(index, journey)
                .filter(after -> after.bad() >= 3 && after.percent() >= before.percent() + WORSE)
                .map(after -> new Harm(journey, before, after, true));
    }

    private Optional<Harm> meanwhile(int index, UserJourney journey, CustomerImpact.Count count) {
        boolean expected = shift.drill().has(actions.get(index), ActionEffect.HURTS);
        boolean faulty = journey == shift.watched() && !expected && !isCauseGone(index);
        CustomerImpact.Count before = expected ? rates.before(index, journey) : rates.worstBefore(index, journey);
        // An error rate that the fault has already reached isn't blamed on the action.
        int usual = faulty
                ? rates.worst(journey, shift.completedActions().get(index).began())
                : before.percent();
        boolean worse = count.bad() >= 3 && count.percent() >= usual + (expected ? WORSE_AS_EXPECTED : WORSE);
        return Optional.of(new Harm(journey, before, count, false))
                .filter(_ -> worse && !(faulty && isExcused(actions.get(index))));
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
