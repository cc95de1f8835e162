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
import onsite.systemdesign.drawing.DiagramLayout;
import onsite.systemdesign.imports.ImportedDrawing.Box;
import onsite.systemdesign.imports.ImportedDrawing.Link;

/// Finds the clients among a drawing's boxes, and turns its links into calls.
final class CallGraph {
    private static final String CLIENTS = DiagramLayout.CLIENTS;

    private final ImportedDrawing drawing;
    private final List<Link> links = new ArrayList<>();
    private final Set<String> clients = new LinkedHashSet<>();
    private final List<Link> dropped = new ArrayList<>();
    private final List<Call> calls = new ArrayList<>();

    /// @param from and `to` are ids of boxes, or [DiagramLayout#CLIENTS]
    record Call(String from, String to, String label) {}

    CallGraph(ImportedDrawing drawing) {
        this.drawing = drawing;
        drawing.links().forEach(this::expand);
        if (links.size() > 2 * ImportedDrawing.SIZE_MAX) {
            throw ImportedDrawing.tooLarge();
        }
        findClients();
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
        for (String from : ends(link.from(), true)) {
            for (String to : ends(link.to(), false)) {
                if (!from.equals(to)) {
                    links.add(new Link(from, to, link.label(), link.isTwoWay()));
                }
            }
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

    private void findClients() {
        List<Box> boxes =
                drawing.boxes().stream().filter(box -> !box.isCylinder()).toList();
        boxes.stream().filter(box -> BoxText.of(box.text()).isClient()).forEach(box -> clients.add(box.id()));
        for (Box box : boxes) {
            boolean isInClientGroup = drawing.groups().stream()
                    .anyMatch(group -> group.members().contains(box.id())
                            && BoxText.of(group.title()).isClient());
            if ((isInClientGroup || BoxText.of(box.text()).mayBeClient()) && !isCalledByPart(box.id())) {
                clients.add(box.id());
            }
        }
    }

    /// An arrow back from a part that it calls is only the response.
    private boolean isCalledByPart(String id) {
        return links.stream()
                .filter(link -> link.to().equals(id) && !link.isTwoWay() && !clients.contains(link.from()))
                .anyMatch(link -> links.stream()
                        .noneMatch(back -> back.from().equals(id) && back.to().equals(link.from())));
    }

    /// A two-way link is one call with its response. The end that's closer to the clients makes it.
    private void findCalls() {
        List<Link> merged = links.stream()
                .map(link -> new Link(end(link.from()), end(link.to()), link.label(), link.isTwoWay()))
                .toList();
        Map<String, Integer> distances = distances(CLIENTS, merged);
        Map<List<String>, Set<String>> labels = new LinkedHashMap<>();
        for (Link link : merged) {
            boolean isBackward = link.isTwoWay()
                    && distances.getOrDefault(link.to(), Integer.MAX_VALUE)
                            < distances.getOrDefault(link.from(), Integer.MAX_VALUE);
            List<String> ends = isBackward ? List.of(link.to(), link.from()) : List.of(link.from(), link.to());
            Set<String> words = labels.computeIfAbsent(ends, _ -> new LinkedHashSet<>());
            if (!link.label().isBlank()) {
                words.add(link.label().replaceAll("\\s+", " ").strip());
            }
        }
        labels.forEach((ends, words) -> calls.add(new Call(ends.getFirst(), ends.getLast(), String.join("; ", words))));
    }

    private String end(String id) {
        return clients.contains(id) ? CLIENTS : id;
    }

    /// A breadth-first search.
    private static Map<String, Integer> distances(String start, List<Link> links) {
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
