package onsite.systemdesign.imports;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import onsite.simulation.design.ComponentKind;
import onsite.systemdesign.drawing.DiagramLayout;
import onsite.systemdesign.imports.ImportedDrawing.Box;
import onsite.systemdesign.imports.ImportedDrawing.Link;

/// Turns a drawing's links into calls between its parts and its clients.
final class CallGraph {
    private static final String CLIENTS = DiagramLayout.CLIENTS;

    private final ImportedDrawing drawing;
    private final List<Link> links = new ArrayList<>();
    private final Set<String> clients;
    private final List<Link> dropped = new ArrayList<>();
    private final List<Call> calls = new ArrayList<>();

    /// @param from and `to` are ids of boxes, or [DiagramLayout#CLIENTS]
    record Call(String from, String to, String label) {}

    CallGraph(ImportedDrawing drawing) {
        this.drawing = drawing;
        if (drawing.boxes().size() > ImportedDrawing.SIZE_MAX) {
            throw ImportedDrawing.tooLarge();
        }
        drawing.links().forEach(this::expand);
        clients = ClientFinder.in(drawing, links);
        findCalls();
    }

    List<Box> clients() {
        return drawing.boxes().stream()
                .filter(box -> clients.contains(box.id()))
                .toList();
    }

    List<Box> parts() {
        return drawing.boxes().stream()
                .filter(box -> !clients.contains(box.id()))
                .toList();
    }

    /// At most one for each caller and callee, in the order of the drawing.
    List<Call> calls() {
        return List.copyOf(calls);
    }

    /// The links that can't be calls, because they don't join two different boxes.
    List<Link> dropped() {
        return List.copyOf(dropped);
    }

    /// The id of the part that leads to the most others, preferably one that the clients call.
    Optional<String> entry() {
        List<String> called = calls.stream()
                .filter(call -> call.from().equals(CLIENTS))
                .map(Call::to)
                .toList();
        List<String> candidates =
                called.isEmpty() ? parts().stream().map(Box::id).toList() : called;
        List<Link> amongParts = calls.stream()
                .filter(call -> !call.from().equals(CLIENTS))
                .map(call -> new Link(call.from(), call.to(), "", false))
                .toList();
        Map<String, Integer> reach = new HashMap<>();
        candidates.forEach(id -> reach.put(id, distances(id, amongParts).size()));
        return candidates.stream().max(Comparator.comparingInt(id -> reach.getOrDefault(id, 0)));
    }

    /// A link to a group goes to the members where its flow starts, and a link from a group leaves where it ends.
    private void expand(Link link) {
        int before = links.size();
        List<String> targets = ends(link.to(), false);
        for (String from : ends(link.from(), true)) {
            for (String to : targets) {
                if (!from.equals(to)) {
                    links.add(new Link(from, to, link.label(), link.isTwoWay()));
                }
            }
        }
        if (links.size() > 2 * ImportedDrawing.SIZE_MAX) {
            throw ImportedDrawing.tooLarge();
        }
        if (links.size() == before) {
            dropped.add(link);
        }
    }

    private List<String> ends(String id, boolean isSource) {
        if (drawing.boxes().stream().anyMatch(box -> box.id().equals(id))) {
            return List.of(id);
        }
        List<String> members = drawing.groups().stream()
                .filter(group -> group.id().equals(id))
                .flatMap(group -> group.members().stream())
                .toList();
        List<String> inner = drawing.links().stream()
                .filter(link -> members.contains(link.from()) && members.contains(link.to()))
                .map(link -> isSource ? link.from() : link.to())
                .toList();
        List<String> outer =
                members.stream().filter(member -> !inner.contains(member)).toList();
        return outer.isEmpty() ? members : outer;
    }

    /// A two-way link is one call with its response. The end that's closer to the clients makes it.
    private void findCalls() {
        List<Link> merged = links.stream()
                .map(link -> new Link(end(link.from()), end(link.to()), link.label(), link.isTwoWay()))
                .toList();
        Map<String, Integer> distances = distances(CLIENTS, merged);
        Map<List<String>, Set<String>> labels = new LinkedHashMap<>();
        for (Link link : merged) {
            boolean isBackward = link.isTwoWay() && isBackward(link, distances);
            List<String> ends = isBackward ? List.of(link.to(), link.from()) : List.of(link.from(), link.to());
            Set<String> words = labels.computeIfAbsent(ends, _ -> new LinkedHashSet<>());
            if (!link.label().isBlank()) {
                words.add(link.label().replaceAll("\\s+", " ").strip());
            }
            if (link.isTwoWay() && ends.getFirst().equals(CLIENTS) && pushes(ends.getLast(), merged)) {
                labels.computeIfAbsent(ends.reversed(), _ -> new LinkedHashSet<>());
            }
        }
        labels.forEach((ends, words) -> calls.add(new Call(ends.getFirst(), ends.getLast(), String.join("; ", words))));
    }

    /// If both ends are as far from the clients, a store is the one that's called.
    private boolean isBackward(Link link, Map<String, Integer> distances) {
        int from = distances.getOrDefault(link.from(), Integer.MAX_VALUE);
        int to = distances.getOrDefault(link.to(), Integer.MAX_VALUE);
        return to == from ? is(link.from(), BoxText::isStore) && !is(link.to(), BoxText::isStore) : to < from;
    }

    private boolean is(String id, Predicate<BoxText> test) {
        return drawing.boxes().stream().anyMatch(box -> box.id().equals(id) && test.test(BoxText.of(box)));
    }

    /// A gateway passes on to the clients what other parts send it.
    private boolean pushes(String id, List<Link> merged) {
        return is(id, box -> box.type().kind() == ComponentKind.SOCKETS)
                && merged.stream()
                        .anyMatch(link -> link.to().equals(id) && !link.from().equals(CLIENTS));
    }

    private String end(String id) {
        return clients.contains(id) ? CLIENTS : id;
    }

    /// A breadth-first search.
    static Map<String, Integer> distances(String start, List<Link> links) {
        Map<String, Integer> distances = new HashMap<>(Map.of(start, 0));
        Deque<String> queue = new ArrayDeque<>(List.of(start));
        while (!queue.isEmpty()) {
            String id = queue.removeFirst();
            for (Link link : links) {
                boolean leaves =
                        link.from().equals(id) || (link.isTwoWay() && link.to().equals(id));
                String next = link.from().equals(id) ? link.to() : link.from();
                if (leaves && distances.putIfAbsent(next, distances.getOrDefault(id, 0) + 1) == null) {
                    queue.addLast(next);
                }
            }
        }
        return distances;
    }
}
