package onsite.systemdesign.faults;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import onsite.systemdesign.ScaleParameters;
import onsite.systemdesign.ServiceObjective;
import onsite.systemdesign.ServiceObjectives;

/// The metrics of one simulation at the true load. Times are in seconds, errors are a fraction.
///
/// @param event seconds until the deep dive's event; negative if there is none
/// @param load requests per second that clients sent
/// @param errors after the event
/// @param latency the 99th percentile after the event
/// @param freshness the 99th percentile of the time to finish all work, including asynchronous work
/// @param capacity requests per second that the bottleneck can handle
/// @param busy utilization after the event, by component
/// @param served successful requests per second, in each interval of the run
/// @param seconds the length of each interval
/// @param cost dollars per month
/// @param twice requests per second that took effect more than once
/// @param sent requests per second that clients sent, in each interval; empty if unknown
/// @param failed failed requests per second, in each interval; empty if unknown
public record SimulationOutcome(
        double event,
        double load,
        double errors,
        double latency,
        double freshness,
        String bottleneck,
        double capacity,
        Map<String, Double> busy,
        List<Double> served,
        List<Double> seconds,
        double cost,
        double twice,
        List<Double> sent,
        List<Double> failed) {
    public SimulationOutcome {

        sent = List.copyOf(sent);
        failed = List.copyOf(failed);
        busy = Map.copyOf(busy);
        served = List.copyOf(served);
        seconds = List.copyOf(seconds);
    }

    /// An outcome that only knows the successes of each interval.
    public SimulationOutcome(
            double event,
            double load,
            double errors,
            double latency,
            double freshness,
            String bottleneck,
            double capacity,
            Map<String, Double> busy,
            List<Double> served,
            List<Double> seconds,
            double cost,
            double twice) {
        this(
                event,
                load,
                errors,
                latency,
                freshness,
                bottleneck,
                capacity,
                busy,
                served,
                seconds,
                cost,
                twice,
                List.of(),
                List.of());
    }

    SimulationOutcome withFreshness(double changed) {
        return new SimulationOutcome(
                event,
                load,
                errors,
                latency,
                changed,
                bottleneck,
                capacity,
                busy,
                served,
                seconds,
                cost,
                twice,
                sent,
                failed);
    }

    SimulationOutcome withIdle(List<String> parts) {
        var changed = new HashMap<>(busy);
        parts.forEach(part -> changed.put(part, 0.0));
        return new SimulationOutcome(
                event,
                load,
                errors,
                latency,
                freshness,
                bottleneck,
                capacity,
                changed,
                served,
                seconds,
                cost,
                twice,
                sent,
                failed);
    }

    public double of(ServiceObjective.Measure measure) {
        return switch (measure) {
            case LATENCY -> latency;
            case ERRORS -> errors;
            case FRESHNESS -> freshness;
            case COST -> cost;
        };
    }

    /// Whether it's overloaded: over 10% of requests fail or exceed the capacity.
    public boolean overloaded() {
        return errors > 0.1 || capacity < 0.9 * load;
    }

    /// Whether it met an objective. True if the objective isn't set.
    public boolean meets(ServiceObjectives goals, ServiceObjective.Measure measure, ScaleParameters scale) {
        return goals.of(measure).map(goal -> of(measure) <= goal.limit(scale)).orElse(true);
    }

    /// Whether it met every objective except cost, which an event doesn't change, and did nothing twice.
    public boolean survives(ServiceObjectives goals, ScaleParameters scale) {
        return twice == 0
                && meets(goals, ServiceObjective.Measure.LATENCY, scale)
                && meets(goals, ServiceObjective.Measure.ERRORS, scale)
                && meets(goals, ServiceObjective.Measure.FRESHNESS, scale);
    }
}
