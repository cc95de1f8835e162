package onsite.systemdesign.imports;

import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import onsite.simulation.design.ComponentKind;
import onsite.systemdesign.imports.ImportedDrawing.Link;

/// Decides which boxes are the clients: first by their names and icons, and then by their arrows. A box without a
/// technical name is a client if requests start there, or if it only receives what the system delivers.
final class ClientFinder {
    private static final Pattern PUSH = Pattern.compile("(?i)\\b(?:push|deliver|notif|web ?socket|sse\\b)");

    private final ImportedDrawing drawing;
    private final List<Link> links;
    private final Map<String, BoxText> boxes = new LinkedHashMap<>();
    private final Set<String> clients = new HashSet<>();

    /// @param links between boxes, and not groups
    private ClientFinder(ImportedDrawing drawing, List<Link> links) {
        this.drawing = drawing;
        this.links = links;
        drawing.boxes().forEach(box -> boxes.put(box.id(), BoxText.of(box)));
    }

    /// The ids of the clients.
    static Set<String> in(ImportedDrawing drawing, List<Link> links) {
        var finder = new ClientFinder(drawing, links);
        finder.add(id -> finder.box(id).isClient());
        finder.add(finder::isNamedLikeClient);
        finder.add(finder::onlyStartsRequests);
        finder.add(finder::callsFromOutside);
        finder.add(finder::onlyReceives);
        return Set.copyOf(finder.clients);
    }

    private void add(Predicate<String> isClient) {
        for (String id : boxes.keySet()) {
            boolean mayBe = box(id).role().isPresent() ? box(id).isClient() : !box(id).isCylinder();
            if (!clients.contains(id) && mayBe && isClient.test(id)) {
                clients.add(id);
            }
        }
    }

    private boolean isNamedLikeClient(String id) {
        boolean isInClientGroup = drawing.groups().stream()
                .anyMatch(group -> group.members().contains(id)
                        && BoxText.of(group.title()).isClient());
        return (isInClientGroup || box(id).mayBeClient()) && !isCalledByPart(id);
    }

    /// An arrow back from a part that it calls is only the response.
    private boolean isCalledByPart(String id) {
        return into(id).stream()
                .filter(link -> !link.isTwoWay() && !clients.contains(link.from()))
                .anyMatch(link -> outOf(id).stream().noneMatch(back -> back.to().equals(link.from())));
    }

    /// Clients don't use a store directly, so a box that does is a job.
    private boolean onlyStartsRequests(String id) {
        return box(id).isPlain()
                && into(id).isEmpty()
                && outOf(id).stream().anyMatch(link -> !link.isTwoWay())
                && outOf(id).stream().noneMatch(link -> box(link.to()).isStore() || clients.contains(link.to()));
    }

    /// It only calls the system's front door, and whatever comes back to it is a response or a push.
    private boolean callsFromOutside(String id) {
        List<Link> calls = outOf(id);
        if (box(id).isTechnical()
                || calls.isEmpty()
                || !calls.stream().allMatch(it -> box(it.to()).isFrontDoor())) {
            return false;
        }
        boolean isBehindBalancer = into(id).stream().anyMatch(link -> isBalancer(link.from()));
        Set<String> reached = CallGraph.distances(id, links).keySet();
        return (clients.isEmpty() || !isBehindBalancer)
                && into(id).stream().allMatch(link -> reached.contains(link.from()))
                && (clients.isEmpty() || calls.stream().allMatch(link -> isCalledByClients(link.to())));
    }

    private boolean isCalledByClients(String id) {
        return into(id).stream().anyMatch(link -> clients.contains(link.from()));
    }

    private boolean onlyReceives(String id) {
        List<Link> arrivals = into(id);
        if (!box(id).isPlain() || arrivals.isEmpty() || !outOf(id).isEmpty()) {
            return false;
        }
        if (arrivals.stream().anyMatch(link -> isBalancer(link.from()) || clients.contains(link.from()))) {
            return false;
        }
        return box(id).mayBeClient() || arrivals.stream().allMatch(this::isPush) || isPeerOfClient(id);
    }

    private boolean isPush(Link link) {
        return box(link.from()).type().kind() == ComponentKind.SOCKETS
                || PUSH.matcher(link.label()).find();
    }

    /// As Bob is to Alice. That only stands out if the parts between them have technical names.
    private boolean isPeerOfClient(String id) {
        boolean partsAreTechnical = links.stream()
                .map(Link::from)
                .allMatch(from -> clients.contains(from) || box(from).isTechnical());
        return clients.stream()
                .map(this::box)
                .anyMatch(client -> client.endsLike(box(id)) || (partsAreTechnical && client.isPlainLike(box(id))));
    }

    private boolean isBalancer(String id) {
        return box(id).isFrontDoor() && box(id).type().kind() != ComponentKind.SOCKETS;
    }

    private List<Link> into(String id) {
        return links.stream().filter(link -> link.to().equals(id)).toList();
    }

    private List<Link> outOf(String id) {
        return links.stream().filter(link -> link.from().equals(id)).toList();
    }

    private BoxText box(String id) {
        return boxes.getOrDefault(id, BoxText.of(""));
    }
}
