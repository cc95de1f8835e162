package onsite.systemdesign.routes;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import onsite.simulation.design.Architecture;
import onsite.simulation.design.Component;
import onsite.simulation.design.OfferedLoad;
import onsite.systemdesign.DesignInterview;
import onsite.systemdesign.ReferenceDesign;
import onsite.systemdesign.ScaleParameters;

/// Sizes the parts whose machines nobody has counted, so that no result rests on a default of one.
final class OpenSizes {
    private OpenSizes() {}

    /// For the peak, and for the faults too if the budget allows it. Machines that a requirement asks for, such as
    /// those for open connections, are left to the candidate.
    ///
    /// @param design ready to simulate
    /// @return machines by part
    static Map<String, Integer> of(
            Architecture design, Predicate<Component> isOpen, DesignInterview interview, ScaleParameters scale) {
        List<Component> open =
                design.components().values().stream().filter(isOpen).toList();
        if (open.isEmpty()) {
            return Map.of();
        }
        Map<String, Integer> forFaults = sizes(open, ReferenceDesign.states(design, interview, scale));
        double cost = design.withComponents(part -> withMachines(part, forFaults))
                .cost()
                .orElse(0.0);
        boolean isAffordable = interview
                .objectives()
                .cost()
                .filter(budget -> cost > budget.limit(scale))
                .isEmpty();
        return isAffordable ? forFaults : sizes(open, List.of(design));
    }

    private static Map<String, Integer> sizes(List<Component> parts, List<Architecture> states) {
        List<OfferedLoad> demands = states.stream().map(OfferedLoad::of).toList();
        return parts.stream()
                .collect(Collectors.toMap(
                        Component::name,
                        part -> demands.getFirst().rate(part.name()) > 0
                                ? Math.max(2, ReferenceDesign.needed(part, states, demands))
                                : 1));
    }

    static Component withMachines(Component part, Map<String, Integer> machines) {
        return Optional.ofNullable(machines.get(part.name()))
                .map(count -> withMachines(part, count))
                .orElse(part);
    }

    static Component withMachines(Component part, int machines) {
        return part.withServers(Math.clamp((long) machines * part.slots(), 1, Component.SERVERS_MAX));
    }
}
