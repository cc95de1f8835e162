package onsite.systemdesign.routes;

import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import onsite.exercise.KebabCaseEnum;
import onsite.simulation.design.Architecture;
import onsite.simulation.design.Call;
import onsite.simulation.design.Component;
import onsite.simulation.design.ComponentKind;
import onsite.simulation.design.Deployment;
import onsite.systemdesign.drawing.ClientArrow;
import onsite.systemdesign.drawing.PartType;
import onsite.systemdesign.faults.CandidateDesign;

/// Decides what each box is: a client, a replica, or a part of some kind. Words win over the name, and a kind that the
/// candidate picked wins over a model's.
///
/// @param design without the clients' boxes
/// @param clients the boxes that stand for people or their devices
/// @param entrances the parts that some client points at
/// @param ownEntrances those that a client with a box of its own points at
record Cast(
        Architecture design,
        Set<String> clients,
        Set<String> replicas,
        List<String> entrances,
        Set<String> ownEntrances) {
    private static final Pattern REPLICA =
            Pattern.compile("(?i)\\b(?:replica|standby|secondary)s?\\b|\\b(?:db|database|read) followers?\\b");

    /// A name such as “Posts DB + replicas” stands for the primary, too.
    private static final Pattern WHOLE_CLUSTER = Pattern.compile("(?i)[+&/,]|\\b(?:and|with|primary|sharded)\\b");

    static Cast of(Architecture sketch, DrawnArrows drawn, StatedRoutes stated) {
        Set<String> clients = new HashSet<>();
        Set<String> replicas = new HashSet<>();
        Architecture design = sketch;
        for (Component part : sketch.components().values()) {
            String kind = stated.about(Decision.Name.KIND, part.name())
                    .filter(it -> it.evidence().counts() || !drawn.hasChosenKind(part.name()))
                    .map(Decision::value)
                    .orElseGet(() -> guess(part, sketch, drawn));
            if (kind.equals(Decision.CLIENT)) {
                clients.add(part.name());
            } else if (kind.equals(Decision.REPLICA)) {
                replicas.add(part.name());
                design = design.with(kind(part).isDurable() ? part : as(ComponentKind.DATABASE, part));
            } else {
                design = design.with(
                        as(KebabCaseEnum.of(ComponentKind.class, kind).orElseThrow(), part));
            }
        }
        List<String> own = sketch.components().values().stream()
                .filter(part -> clients.contains(part.name()))
                .flatMap(Component::allCalls)
                .map(Call::to)
                .toList();
        List<String> entrances = Stream.concat(drawn.fromClients().stream().map(ClientArrow::to), own.stream())
                .filter(name -> !clients.contains(name))
                .distinct()
                .toList();
        if (entrances.isEmpty()) {
            return new Cast(design, Set.of(), replicas, List.of(), Set.of());
        }
        return new Cast(without(clients, design, entrances.getFirst()), clients, replicas, entrances, Set.copyOf(own));
    }

    private static String guess(Component part, Architecture sketch, DrawnArrows drawn) {
        List<Component> callers = sketch.components().values().stream()
                .filter(other -> other.allCalls().anyMatch(call -> call.to().equals(part.name())))
                .toList();
        boolean isEntry =
                sketch.requests().stream().anyMatch(type -> type.entry().equals(part.name()));
        boolean isUnknown =
                PartType.guess(part.name()).isEmpty() && part.is(ComponentKind.SERVICE) && !drawn.hasSize(part.name());
        boolean callsPrograms = part.allCalls().findAny().isPresent()
                && part.allCalls()
                        .map(call -> kind(sketch.component(call.to())))
                        .allMatch(kind -> kind.isProgram() || kind == ComponentKind.BALANCER);
        if (isUnknown && callers.isEmpty() && !isEntry && callsPrograms) {
            return Decision.CLIENT;
        }
        if (part.is(ComponentKind.DATABASE)
                && REPLICA.matcher(part.name()).find()
                && !WHOLE_CLUSTER.matcher(part.name()).find()) {
            return Decision.REPLICA;
        }
        boolean isBehindGateway = callers.stream()
                .anyMatch(caller -> RequestRouting.isGateway(caller)
                        && !drawn.sets(Decision.Name.BEFORE_REPLY, caller.name(), part.name()));
        boolean takesRequests = part.is(ComponentKind.WORKER) && !drawn.hasChosenKind(part.name()) && isBehindGateway;
        return (takesRequests ? ComponentKind.SERVICE : kind(part)).id();
    }

    private static Component as(ComponentKind kind, Component part) {
        if (kind == kind(part)) {
            return part;
        }
        Component changed = part.withKind(kind);
        if (kind.isUsuallyManaged()) {
            return changed.with(new Deployment.Managed(1));
        }
        // A schedule only belongs to a scheduler, and only the candidate sets one.
        return part.deployment() instanceof Deployment.Scheduled ? changed.with(Deployment.MACHINES) : changed;
    }

    private static Architecture without(Set<String> clients, Architecture design, String entrance) {
        var parts = new LinkedHashMap<String, Component>();
        design.components().forEach((name, part) -> {
            if (!clients.contains(name)) {
                parts.put(
                        name,
                        part.without(call -> clients.contains(call.to())
                                || call.patience()
                                        .fallback()
                                        .filter(clients::contains)
                                        .isPresent()));
            }
        });
        return design.withRequests(type -> clients.contains(type.entry()) ? type.enteringAt(entrance) : type)
                .withParts(parts);
    }

    private static ComponentKind kind(Component part) {
        return CandidateDesign.kind(part);
    }
}
