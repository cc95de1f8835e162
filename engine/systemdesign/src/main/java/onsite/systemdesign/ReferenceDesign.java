package onsite.systemdesign;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import onsite.simulation.design.Architecture;
import onsite.simulation.design.Component;
import onsite.simulation.design.OfferedLoad;
import onsite.systemdesign.drawing.DiagramEditor;
import onsite.systemdesign.faults.CandidateDesign;
import onsite.systemdesign.faults.FaultFactory;
import onsite.systemdesign.faults.TrafficBursts;

/// An interview's reference design, with machine counts sized for its numbers.
public record ReferenceDesign(String text, CandidateDesign drawing) {
    /// The maximum utilization at peak and during a fault.
    private static final double BUSY = 0.7;

    /// The maximum utilization with one machine down.
    private static final double BUSY_WITHOUT_ONE = 0.75;

    public static ReferenceDesign of(DesignInterview interview, ScaleParameters scale) {
        String text = interview.reference().text();
        Architecture design = read(text, interview, scale).architecture();
        List<Architecture> states = states(design, interview, scale);
        List<OfferedLoad> demands = states.stream().map(OfferedLoad::of).toList();
        Map<String, Integer> machines = new HashMap<>();
        for (Component part : design.components().values()) {
            if (part.cost().orElse(0.0) > 0) {
                machines.put(part.name(), Math.max(least(part, interview, scale), needed(part, states, demands)));
            }
        }
        // A fallback takes part of its primary's load, so give it at least half as many machines.
        design.components().values().stream()
                .flatMap(Component::allCalls)
                .forEach(call -> call.patience().fallback().ifPresent(name -> {
                    int half = Math.ceilDiv(machines.getOrDefault(call.to(), 0), 2);
                    machines.computeIfPresent(name, (_, own) -> Math.max(own, half));
                }));
        String sized = DiagramEditor.sized(text, machines);
        return new ReferenceDesign(sized, read(sized, interview, scale));
    }

    /// The design at peak, and during each fault that it has to be sized for.
    public static List<Architecture> states(Architecture design, DesignInterview interview, ScaleParameters scale) {
        List<Architecture> states = new ArrayList<>(List.of(design));
        // During a fault that ends and has a deadline of its own, work may pile up.
        for (DeepDiveQuestion dive : interview.faults()) {
            dive.event()
                    .filter(event -> event.lasts().isEmpty() || event.done().isEmpty())
                    .map(event -> FaultFactory.of(event, design, interview, scale))
                    .ifPresent(fault -> states.add(fault.afterward()));
            dive.event()
                    .flatMap(event -> TrafficBursts.sustained(event, design, interview, scale, 0))
                    .ifPresent(crowd -> states.add(design.withRequests(
                            kind -> kind.times(crowd.kinds().contains(kind.name()) ? crowd.factor() : 1))));
        }
        return states;
    }

    public static int needed(Component part, List<Architecture> states, List<OfferedLoad> demands) {
        double worst = 0;
        for (int i = 0; i < states.size(); i++) {
            // A fault can slow the part down, or replace it with a router that takes no time.
            double slowed = demands.get(i).busyServers(states.get(i).component(part.name()));
            worst = Math.max(worst, Math.max(slowed, demands.get(i).busyServers(part)));
        }
        double usual = demands.getFirst().busyServers(part);
        return (int) Math.max(
                Math.ceil(worst / BUSY / part.slots()), Math.ceil(usual / BUSY_WITHOUT_ONE / part.slots()) + 1);
    }

    /// Returns the minimum machine count: two, unless a requirement needs more.
    public static int least(Component part, DesignInterview interview, ScaleParameters scale) {
        return interview.needs().stream()
                .filter(need ->
                        RequestPathRequirement.kinds(need.path().getLast()).contains(CandidateDesign.kind(part)))
                .flatMap(need -> need.machines().stream())
                .mapToInt(formula -> (int) Math.ceil(interview.value(formula, scale)))
                .reduce(2, Math::max);
    }

    public static CandidateDesign read(String text, DesignInterview interview, ScaleParameters scale) {
        return CandidateDesign.read(text, interview, scale, (line, sentence) -> {
                    throw new IllegalStateException(
                            "a design of " + interview.slug() + ", line " + line + ": " + sentence);
                })
                .orElseThrow();
    }
}
