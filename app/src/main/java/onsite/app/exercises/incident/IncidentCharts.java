package onsite.app.exercises.incident;

import java.util.List;
import java.util.Optional;
import java.util.function.IntToDoubleFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import onsite.incident.drill.UserJourney;
import onsite.incident.live.Gauge;
import onsite.incident.shift.CustomerImpact;
import onsite.incident.shift.DebriefPhrases;
import onsite.incident.shift.OnCallShift;

/// The charts that the console and the debrief share.
final class IncidentCharts {

    private IncidentCharts() {}

    /// Charts page views and checkouts per second, overlaid with the affected customers.
    ///
    /// @param knew the second from which failures are highlighted
    static TimeSeriesChart customers(OnCallShift shift, Optional<Integer> knew) {
        CustomerImpact impact = shift.impact();
        IntToDoubleFunction bad = at -> impact.suffered(at, at + 1);
        IntToDoubleFunction all = at -> bad.applyAsDouble(at)
                + Stream.of(UserJourney.BROWSE, UserJourney.BUY)
                        .map(it -> impact.of(it, at, at + 1))
                        .mapToInt(it -> it.all() - it.bad())
                        .sum();
        int from = knew.orElse(Integer.MAX_VALUE);
        return TimeSeriesChart.areas(
                shift.now(),
                1,
                new TimeSeriesChart.Series("ok", all),
                new TimeSeriesChart.Series("lost", bad),
                new TimeSeriesChart.Series("later", at -> at >= from ? bad.applyAsDouble(at) : 0));
    }

    /// @param labeled whether to label the last action
    static List<TimeSeriesChart.Moment> actions(OnCallShift shift, boolean labeled) {
        List<OnCallShift.CompletedAction> completed = shift.completedActions();
        return IntStream.range(0, completed.size())
                .mapToObj(at -> new TimeSeriesChart.Moment(
                        completed.get(at).began(),
                        labeled && at == completed.size() - 1
                                ? "You "
                                        + DebriefPhrases.brief(completed.get(at).action())
                                : "",
                        false))
                .toList();
    }

    /// @param absent the value after the end of the list
    static IntToDoubleFunction values(List<? extends Number> values, double absent) {
        return at -> at < values.size() ? values.get(at).doubleValue() : absent;
    }

    static TimeSeriesChart gauge(Gauge gauge, int seconds) {
        return TimeSeriesChart.line(
                seconds, Math.max(1, gauge.limit().orElse(10.0)), values(gauge.values(), Double.NaN));
    }

    /// The gauge's latest value, or 0 if it has none.
    static double latest(Gauge gauge) {
        return gauge.values().reversed().stream()
                .filter(value -> !value.isNaN())
                .findFirst()
                .orElse(0.0);
    }

    /// Such as `Connections in use: 6 of 6`.
    static String reading(Gauge gauge) {
        return gauge.label()
                + ": "
                + Math.round(latest(gauge))
                + gauge.limit().map(limit -> " of " + Math.round(limit)).orElse("");
    }
}
