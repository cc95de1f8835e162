package onsite.simulation.advice;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import onsite.simulation.design.Architecture;
import onsite.simulation.design.LoadPattern;
import onsite.simulation.design.ScheduledChange;
import onsite.simulation.run.SimulationResult;

/// The first component to saturate as the load grows, found by simulating higher loads. Arithmetic would be wrong for
/// servers that block on others, and for caches that store keys.
///
/// @param group its utilization under the current load
/// @param factor the multiple of the load at which it saturated, to one decimal
public record CapacityHeadroom(LoadBalancedGroup group, double factor) {
    private static final double FULL = 0.98;
    private static final double FACTOR_MAX = 100;
    private static final int RUNS_MAX = 8;

    public String component() {
        return group.name();
    }

    /// @return empty if the load isn't a steady rate, or if no run showed it
    public static Optional<CapacityHeadroom> of(SimulationResult run) {
        Bottleneck bottleneck = Bottleneck.of(run);
        Architecture now = run.architecture().at(bottleneck.phase().from());
        boolean steady = now.requests().stream()
                .allMatch(kind -> kind.load() instanceof LoadPattern.Open open && open.isSteady());
        if (!steady || bottleneck.isFull()) {
            return Optional.empty();
        }
        // In tenths: the highest load without saturation, and the lowest with it.
        long room = 10;
        long full = Long.MAX_VALUE;
        Optional<CapacityHeadroom> found = Optional.empty();
        double guess = 10 / bottleneck.group().offered();
        for (int i = 0; i < RUNS_MAX && guess < 10 * FACTOR_MAX && !isClose(room, full); i++) {
            long tenths = Math.clamp((long) Math.ceil(guess), room + 1, full - 1);
            LoadBalancedGroup busiest = busiest(now, tenths / 10.0);
            if (busiest.offered() >= FULL) {
                full = tenths;
                boolean isFirst = found.isEmpty();
                LoadBalancedGroup present = LoadBalancedGroup.of(
                        now, bottleneck.phase(), busiest.names().getFirst());
                found = Optional.of(new CapacityHeadroom(present, tenths / 10.0));
                guess = isFirst ? Math.floor(0.95 * full) : (room + full) / 2.0;
            } else {
                room = tenths;
                guess = found.isPresent() ? (room + full) / 2.0 : tenths / busiest.offered();
            }
        }
        return isClose(room, full) ? found : Optional.empty();
    }

    private static boolean isClose(long room, long full) {
        return full - room <= Math.max(1, room / 12);
    }

    /// Of two saturated components, the callee is the bottleneck.
    private static LoadBalancedGroup busiest(Architecture now, double factor) {
        SimulationResult run = QuickTrialSimulation.brief(more(now, factor));
        Bottleneck bottleneck = Bottleneck.of(run);
        return bottleneck.group().offered() >= FULL
                ? bottleneck.group()
                : now.components().keySet().stream()
                        .map(name -> LoadBalancedGroup.of(now, bottleneck.phase(), name))
                        .max(Comparator.comparingDouble(LoadBalancedGroup::offered))
                        .orElseThrow();
    }

    private static Architecture more(Architecture now, double factor) {
        var traffic = new ScheduledChange.Traffic(0, Double.POSITIVE_INFINITY, factor, Set.of());
        return now.during(List.of(traffic), now.warmup(), now.duration()).at(0);
    }
}
