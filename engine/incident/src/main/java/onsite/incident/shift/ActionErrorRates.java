package onsite.incident.shift;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import onsite.incident.drill.ActionEffect;
import onsite.incident.drill.Drill;
import onsite.incident.drill.OperatorAction;
import onsite.incident.drill.UserJourney;

/// Error rates before and after each action of a shift, by the action's index.
final class ActionErrorRates {

    private static final int MEASURED_SECONDS_MIN = 3;

    private final OnCallShift shift;
    private final Drill drill;
    private final CustomerImpact impact;
    private final List<OnCallShift.CompletedAction> completed;
    private final int window;

    ActionErrorRates(OnCallShift shift) {
        this.shift = shift;
        drill = shift.drill();
        impact = shift.impact();
        completed = shift.completedActions();
        window = Math.max(OnCallShift.WINDOW, drill.periodSeconds());
    }

    /// The measurement window in seconds: at least a whole period of an intermittent fault.
    int window() {
        return window;
    }

    /// Whether an action can have any effect on a journey. A drill's file may know of more ways.
    boolean reaches(int index, UserJourney journey) {
        OperatorAction action = completed.get(index).action();
        return action.reaches(journey)
                || (journey == shift.watched()
                        && drill.remedy(action)
                                .filter(it -> it.effect() != ActionEffect.NOTHING && it.effect() != ActionEffect.HURTS)
                                .isPresent());
    }

    /// When the next action on this journey began, or the shift ended.
    int next(int index, UserJourney journey) {
        return IntStream.range(index + 1, completed.size())
                .filter(later -> reaches(later, journey))
                .map(later -> completed.get(later).began())
                .findFirst()
                .orElse(shift.now());
    }

    /// Empty if there wasn't enough time to measure it.
    Optional<CustomerImpact.Count> after(int index, UserJourney journey) {
        int from = completed.get(index).ended() + OnCallShift.SETTLING;
        int to = Math.min(from + window, next(index, journey));
        return Optional.of(impact.of(journey, from, to))
                .filter(count -> count.all() > 0 && to - from >= Math.max(MEASURED_SECONDS_MIN, drill.periodSeconds()));
    }

    /// From the action's start until the requests that it interrupted have ended.
    CustomerImpact.Count during(int index, UserJourney journey) {
        OnCallShift.CompletedAction current = completed.get(index);
        int to = Math.clamp(next(index, journey), current.ended() + 1, current.ended() + OnCallShift.SETTLING);
        return impact.of(journey, current.began(), to);
    }

    /// Like [#before], unless the last seconds were worse: an earlier action's harm may just have set in.
    CustomerImpact.Count worstBefore(int index, UserJourney journey) {
        int began = completed.get(index).began();
        CustomerImpact.Count usual = before(index, journey);
        CustomerImpact.Count last = impact.of(journey, began - MEASURED_SECONDS_MIN, began);
        return last.bad() >= 3 && last.percent() > usual.percent() ? last : usual;
    }

    /// The worst few seconds while an action ran, or just after it.
    CustomerImpact.Count peak(int index, UserJourney journey) {
        return IntStream.rangeClosed(
                        completed.get(index).began(), completed.get(index).ended())
                .mapToObj(from -> impact.of(journey, from, from + MEASURED_SECONDS_MIN))
                .max(Comparator.comparingInt(CustomerImpact.Count::percent))
                .orElseThrow();
    }

    /// Whether the error rate of the alert's journey was measured afterward, and had halved.
    boolean halved(int index) {
        CustomerImpact.Count before = before(index, shift.watched());
        return before.bad() >= 2
                && after(index, shift.watched())
                        .filter(it -> 2 * it.percent() < before.percent())
                        .isPresent();
    }

    CustomerImpact.Count before(int index, UserJourney journey) {
        int began = completed.get(index).began();
        return drill.periodSeconds() > 0
                ? impact.of(journey, began - window, began)
                : impact.latest(journey, began - window, began);
    }

    /// Whether the error rate halved during the action. A slow restart can help, and stop helping, before it even
    /// finishes.
    boolean dipped(int index, CustomerImpact.Count before) {
        OnCallShift.CompletedAction current = completed.get(index);
        return IntStream.rangeClosed(current.began(), current.ended())
                .mapToObj(from -> impact.of(shift.watched(), from, from + OnCallShift.SETTLING))
                .anyMatch(count -> count.all() > 0 && 2 * count.percent() < before.percent());
    }

    /// Returns the highest percentage of bad requests in any short window so far.
    int worst(UserJourney journey, int until) {
        return IntStream.rangeClosed(0, until)
                .map(end -> impact.of(journey, end - MEASURED_SECONDS_MIN, end).percent())
                .max()
                .orElse(0);
    }
}
