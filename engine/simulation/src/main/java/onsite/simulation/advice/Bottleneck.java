package onsite.simulation.advice;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import onsite.simulation.design.Architecture;
import onsite.simulation.design.Component;
import onsite.simulation.design.Demand;
import onsite.simulation.run.Miss;
import onsite.simulation.run.Report;
import onsite.simulation.run.Run;
import onsite.simulation.run.Visits;

/// The component that is closest to limiting an architecture. It only does if it [#isFull].
///
/// @param phase the part of the run that shows it
/// @param visits what happened at the component in that part
/// @param capacity requests per second that the component can serve
/// @param group the component, and those that share its load
public record Bottleneck(Component component, Report phase, Visits visits, double capacity, Group group) {
    static final double FULL = 0.95;

    /// Seconds.
    private static final double NOTICEABLE = 0.1;

    /// Looks at the worst part of the run, or at the busiest one if the objective was met.
    public static Bottleneck of(Run run) {
        Report phase = run.misses().stream()
                .map(Miss::phase)
                .findFirst()
                .orElseGet(() -> run.phases().stream()
                        .max(Comparator.comparingDouble(Bottleneck::busiest))
                        .orElseThrow());
        Architecture now = run.architecture().at(phase.from());
        Component component = find(now, phase);
        double capacity =
                component.servers() / Math.max(1e-12, component.service().mean());
        return new Bottleneck(
                component, phase, phase.component(component.name()), capacity, Group.of(now, phase, component.name()));
    }

    /// Whether it was busy all the time.
    public boolean isFull() {
        return group.busy() > FULL;
    }

    private static double busiest(Report phase) {
        return phase.components().values().stream()
                .mapToDouble(Visits::utilization)
                .max()
                .orElse(0);
    }

    /// A full component may only wait for another full one that it calls, so the last of them
    /// counts. If none is full, it's the one where most requests fail, where they wait for longest,
    /// or the busiest.
    private static Component find(Architecture now, Report phase) {
        List<Component> callersFirst = Demand.of(now).callersFirst();
        Optional<Component> last = callersFirst.reversed().stream()
                .filter(each -> Group.of(now, phase, each.name()).busy() > FULL)
                .findFirst();
        return last.orElseGet(() -> callersFirst.stream()
                .max(Comparator.<Component>comparingDouble(
                                each -> phase.component(each.name()).refused())
                        .thenComparingDouble(each -> noticeable(phase.component(each.name())))
                        .thenComparingDouble(
                                each -> Group.of(now, phase, each.name()).busy())
                        .thenComparingDouble(
                                each -> phase.component(each.name()).utilization()))
                .orElseThrow());
    }

    /// The mean wait in seconds, or 0 if nobody would notice it.
    private static double noticeable(Visits visits) {
        double wait = visits.meanWait().value();
        return wait < NOTICEABLE ? 0 : wait;
    }
}
