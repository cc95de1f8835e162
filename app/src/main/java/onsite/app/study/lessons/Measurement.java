package onsite.app.study.lessons;

import java.util.List;
import java.util.Map;
import java.util.function.DoubleFunction;
import java.util.function.ToDoubleFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import onsite.simulation.design.Architecture;
import onsite.simulation.design.RequestKind;
import onsite.simulation.run.ComponentStats;
import onsite.simulation.run.PhaseReport;
import onsite.simulation.run.ResponseStats;
import onsite.systemdesign.MetricFormat;
import onsite.systemdesign.estimates.Quantity;
import onsite.systemdesign.estimates.UnitCalculator;

/// One entry of a simulation's `expect`, such as `p99 of pay: under 2 s`.
///
/// @param name as written
/// @param label for the reader
/// @param expected as written
record Measurement(
        String name,
        String label,
        String expected,
        ToDoubleFunction<PhaseReport> measure,
        DoubleFunction<String> format) {
    private static final Pattern NAME = Pattern.compile("(.+?)(?: (?:of|to|at) (\\S+))?");
    private static final double TOLERANCE = 0.1;

    private record Metric<T>(String label, ToDoubleFunction<T> measure, DoubleFunction<String> format) {}

    private static final Map<String, Metric<ResponseStats>> OF_REQUESTS = Map.of(
            "errors", new Metric<>("Failed requests", ResponseStats::errorRate, MetricFormat::share),
            "p50", new Metric<>("Median latency", it -> it.latency(50).value(), Measurement::time),
            "p99", new Metric<>("p99 latency", it -> it.latency(99).value(), Measurement::time),
            "done", new Metric<>("p99 time to finish", it -> it.done(99), Measurement::time),
            "throughput", new Metric<>("Successful requests", ResponseStats::throughput, Measurement::rate),
            "goodput", new Metric<>("Answered in time", ResponseStats::goodput, Measurement::rate),
            "twice", new Metric<>("Took effect twice", it -> (double) it.twice(), Measurement::count),
            "unrecorded", new Metric<>("Took effect, but failed", it -> (double) it.unrecorded(), Measurement::count));

    private static final Map<String, Metric<ComponentStats>> OF_PARTS = Map.of(
            "calls", new Metric<>("Calls to %s", ComponentStats::arrivalRate, Measurement::rate),
            "timeouts", new Metric<>("Timeouts at %s", ComponentStats::timedOut, Measurement::rate),
            "wait", new Metric<>("Average wait at %s", it -> it.meanWait().value(), Measurement::time),
            "utilization", new Metric<>("Utilization of %s", ComponentStats::utilization, MetricFormat::share));

    /// @throws IllegalArgumentException with a sentence if the design has nothing of this name
    static Measurement of(String name, String expected, Architecture design) {
        Matcher parts = NAME.matcher(name);
        String word = parts.matches() ? parts.group(1) : name;
        String of = word.equals(name) ? "" : parts.group(2);
        Metric<ComponentStats> part = OF_PARTS.get(word);
        Metric<ResponseStats> requests = OF_REQUESTS.get(word);
        var _ = number(expected);
        if (part != null) {
            var _ = design.component(of);
            return new Measurement(
                    name,
                    part.label.formatted(of),
                    expected,
                    run -> part.measure.applyAsDouble(run.component(of)),
                    part.format);
        }
        List<String> kinds = design.requests().stream().map(RequestKind::name).toList();
        if (requests == null || !(of.isEmpty() || kinds.contains(of))) {
            throw new IllegalArgumentException(
                    "Onsite can't measure '" + name + "': lessons/README.md lists what it can");
        }
        return new Measurement(
                name,
                requests.label + (of.isEmpty() ? "" : " (" + of + ")"),
                expected,
                run -> requests.measure.applyAsDouble(of.isEmpty() ? run.all() : run.request(of)),
                requests.format);
    }

    String in(PhaseReport run) {
        return format.apply(measure.applyAsDouble(run));
    }

    boolean holds(PhaseReport run) {
        double measured = measure.applyAsDouble(run);
        double limit = number(expected);
        if (expected.startsWith("under ")) {
            return measured < limit;
        }
        return expected.startsWith("over ") ? measured > limit : Math.abs(measured - limit) <= TOLERANCE * limit;
    }

    private static double number(String expected) {
        return UnitCalculator.calculate(expected.replaceFirst("^(under|over) ", ""), Map.of())
                .inBaseUnits();
    }

    private static String time(double seconds) {
        if (Double.isInfinite(seconds)) {
            return "Never";
        }
        return seconds < 0.01 ? Quantity.of(Math.rint(seconds * 1e4) / 10) + " ms" : MetricFormat.time(seconds);
    }

    private static String rate(double perSecond) {
        return Quantity.of(perSecond) + "/s";
    }

    private static String count(double count) {
        return count == 0 ? "None" : Quantity.of(count).toString();
    }
}
