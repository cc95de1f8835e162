package onsite.simulation.advice;

import java.util.List;
import java.util.stream.Stream;
import onsite.simulation.design.Architecture;
import onsite.simulation.design.Call;
import onsite.simulation.design.CallStep;
import onsite.simulation.design.Component;
import onsite.simulation.run.ComponentStats;
import onsite.simulation.run.PhaseReport;

/// Components behind one least-busy balancer, which saturate together. Any other component is a group of its own.
///
/// @param busy the utilization of all their servers
/// @param offered what that utilization would be without rejections
public record LoadBalancedGroup(List<String> names, double busy, double offered) {
    public LoadBalancedGroup {
        names = List.copyOf(names);
    }

    /// Such as `a, b and c`.
    public String name() {
        return listed(names);
    }

    static String listed(List<String> names) {
        return names.size() == 1
                ? names.getFirst()
                : String.join(", ", names.subList(0, names.size() - 1)) + " and " + names.getLast();
    }

    static LoadBalancedGroup of(Architecture now, PhaseReport phase, String name) {
        List<String> names = balanced(now, name);
        ComponentStats own = phase.component(name);
        if (names.size() < 2 || own.rejected() > 0 || now.component(name).servers() == 0) {
            double offered = own.arrivalRate() == 0
                    ? 0
                    : own.utilization() / (1 - own.rejectedShare().value());
            return new LoadBalancedGroup(List.of(name), own.utilization(), offered);
        }
        double servers = 0;
        double busy = 0;
        for (String each : names) {
            servers += now.component(each).servers();
            busy += now.component(each).servers() * phase.component(each).utilization();
        }
        return new LoadBalancedGroup(names, busy / servers, busy / servers);
    }

    /// Empty unless all its requests come from balancers that choose among the same components.
    private static List<String> balanced(Architecture now, String name) {
        List<List<String>> choices = now.components().values().stream()
                .flatMap(LoadBalancedGroup::steps)
                .filter(step -> targets(step).contains(name))
                .map(step -> step instanceof CallStep.Choice choice && choice.leastBusy()
                        ? targets(step)
                        : List.<String>of())
                .distinct()
                .toList();
        boolean isEntry = now.requests().stream().anyMatch(kind -> kind.entry().equals(name));
        return choices.size() == 1 && !isEntry ? choices.getFirst() : List.of();
    }

    private static Stream<CallStep> steps(Component component) {
        return Stream.concat(component.calls().stream(), component.misses().stream());
    }

    private static List<String> targets(CallStep step) {
        return step.calls().stream().map(Call::to).distinct().sorted().toList();
    }
}
