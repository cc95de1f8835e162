package onsite.simulation.advice;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import onsite.simulation.design.Architecture;
import onsite.simulation.design.Component;
import onsite.simulation.design.OfferedLoad;
import onsite.simulation.run.ComponentStats;
import onsite.simulation.run.ObjectiveViolation;
import onsite.simulation.run.PhaseReport;
import onsite.simulation.run.SimulationResult;

/// The component that is closest to saturation. It only limits the architecture if it [#isFull].
///
/// @param phase the part of the run that shows it
/// @param visits the component's statistics in that phase
/// @param capacity requests per second that the component can serve
/// @param group the component, and those that share its load
public record Bottleneck(
        Component component, PhaseReport phase, ComponentStats visits, double capacity, LoadBalancedGroup group) {
    static final double FULL = 0.95;

    /// Seconds.
    private static final double NOTICEABLE = 0.1;

    /// Examines the first phase that missed the objective, or the busiest one if none did.
    public static Bottleneck of(SimulationResult run) {
        PhaseReport phase = run.misses().stream()
                .map(ObjectiveViolation::phase)
                .findFirst()
                .orElseGet(() -> run.phases().stream()
                        .max(Comparator.comparingDouble(Bottleneck::busiest))
                        .orElseThrow());
        Architecture now = run.architecture().at(phase.from());
        Component component = find(now, phase);
        double capacity =
                component.servers() / Math.max(1e-12, component.service().mean());
        return new Bottleneck(
                component,
                phase,
                phase.component(component.name()),
                capacity,
                LoadBalancedGroup.of(now, phase, component.name()));
    }

    /// Whether it's saturated: over 95% utilization.
    public boolean isFull() {
        return group.busy() > FULL;
    }

    private static double busiest(PhaseReport phase) {
        return phase.components().values().stream()
                .mapToDouble(ComponentStats::utilization)
                .max()
                .orElse(0);
    }

    /// A saturated component may just be waiting for another one that it calls, so the one furthest downstream
    /// counts. If none is saturated, picks by most failures, then longest wait, then highest utilization.
    private static Component find(Architecture now, PhaseReport phase) {
        List<Component> callersFirst = OfferedLoad.of(now).callersFirst();
        Optional<Component> last = callersFirst.reversed().stream()
                .filter(each -> LoadBalancedGroup.of(now, phase, each.name()).busy() > FULL)
                .findFirst();
        return last.orElseGet(() -> callersFirst.stream()
                .max(Comparator.<Component>comparingDouble(
                                each -> phase.component(each.name()).refused())
                        .thenComparingDouble(each -> noticeable(phase.component(each.name())))
                        .thenComparingDouble(each ->
                                LoadBalancedGroup.of(now, phase, each.name()).busy())
                        .thenComparingDouble(
                                each -> phase.component(each.name()).utilization()))
                .orElseThrow());
    }

    /// The mean wait in seconds, or 0 if it's negligible.
    private static double noticeable(ComponentStats visits) {
        double wait = visits.meanWait().value();
        return wait < NOTICEABLE ? 0 : wait;
    }
}
