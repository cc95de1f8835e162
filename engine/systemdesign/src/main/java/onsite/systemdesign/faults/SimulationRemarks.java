package onsite.systemdesign.faults;

import java.util.ArrayList;
import java.util.List;
import onsite.simulation.design.Architecture;
import onsite.simulation.design.CacheModel;
import onsite.simulation.design.Component;
import onsite.simulation.design.ComponentKind;
import onsite.simulation.design.Deployment;
import onsite.systemdesign.MetricFormat;
import onsite.systemdesign.estimates.Quantity;

/// Tells people what the simulation assumes about their design, and what it leaves out.
public final class SimulationRemarks {
    private SimulationRemarks() {}

    /// Sentences about the whole design; none for one that runs just as it's drawn.
    public static List<String> of(Architecture design) {
        List<String> remarks = new ArrayList<>();
        if (design.slice() < 1) {
            remarks.add(
                    "At this scale, Onsite simulates a slice: 1 request in %s. All figures are for the whole system."
                            .formatted(MetricFormat.count(1 / design.slice())));
        }
        for (Component part : design.components().values()) {
            if (part.is(ComponentKind.OTHER)) {
                remarks.add(MetricFormat.label(part.name()) + " isn't simulated.");
            }
            part.allCalls()
                    .filter(call -> call.returns() && part.cache().isEmpty() && !part.is(ComponentKind.SCHEDULER))
                    .forEach(call -> remarks.add("The loop ends when %s calls %s: requests don't go around again."
                            .formatted(MetricFormat.label(part.name()), MetricFormat.label(call.to()))));
        }
        return remarks.stream().distinct().toList();
    }

    /// Sentences about one part's speed, capacity and price.
    public static String assumptions(Component part) {
        if (part.is(ComponentKind.OTHER)) {
            return "This part isn't simulated: it takes no time and costs nothing. Explain what it's for.";
        }
        String takes = "In this system, a request takes %s. "
                .formatted(exactTime(part.service().mean()));
        if (part.cache().orElse(null) instanceof CacheModel.Hits hits) {
            takes += "The hit rate is %s%%. ".formatted(Quantity.of(100 * hits.share()));
        }
        return switch (part.deployment()) {
            case Deployment.Machines _ -> takes + machine(part);
            case Deployment.Cluster cluster ->
                takes
                        + machine(part)
                        + (cluster.replicas() > 0
                                ? " Writes go to a shard's primary, and reads to any copy."
                                : " Without replicas, a shard goes down with its machine.");
            case Deployment.Managed managed ->
                takes
                        + "It's a managed service that can take at least %s times its peak load: %s requests a second, for %s a month."
                                .formatted(
                                        Quantity.of(managed.headroom()),
                                        MetricFormat.count(
                                                part.servers() / part.service().mean()),
                                        MetricFormat.dollars(part.cost().orElse(0.0)));
            case Deployment.Scheduled schedule ->
                "Every %s, it starts a batch of %s, spread over %s. Onsite runs a batch at peak load."
                        .formatted(
                                MetricFormat.time(schedule.every()),
                                MetricFormat.count(schedule.jobs()),
                                MetricFormat.time(schedule.batchSeconds()));
        };
    }

    private static String machine(Component part) {
        double dollars = part.dollars().orElse(0.0);
        return dollars == 0
                ? "It costs nothing."
                : "One machine serves %s/s, for %s a month."
                        .formatted(Quantity.of(part.slots() / part.service().mean()), MetricFormat.dollars(dollars));
    }

    /// People type this figure back in, so 0.2 ms mustn't round to 1 ms.
    private static String exactTime(double seconds) {
        return seconds < 1 ? Quantity.of(1_000 * seconds) + " ms" : MetricFormat.time(seconds);
    }
}
