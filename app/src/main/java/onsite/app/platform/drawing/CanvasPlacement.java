package onsite.app.platform.drawing;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import onsite.app.platform.drawing.LayeredGraphLayout.Box;
import onsite.app.platform.drawing.LayeredGraphLayout.Direction;
import onsite.app.platform.drawing.LayeredGraphLayout.Edge;
import onsite.app.platform.drawing.LayeredGraphLayout.Node;
import onsite.app.platform.drawing.LayeredGraphLayout.Spacing;
import onsite.systemdesign.drawing.DiagramLayout.Position;

/// Finds positions for the shapes that nobody has placed.
record CanvasPlacement(List<CanvasShape> shapes, List<CanvasArrow> arrows) {
    private static final int GAP = 32;
    private static final int STEP = 130;

    /// Keeps the given positions, and puts every other shape in free space below its caller. Without any, it lays
    /// out the whole design.
    Map<String, Position> around(Map<String, Position> given, Direction direction) {
        Map<String, Position> placed = new HashMap<>(given);
        List<CanvasBox> taken = new ArrayList<>();
        for (CanvasShape shape : shapes) {
            Optional.ofNullable(given.get(shape.id())).ifPresent(at -> taken.add(CanvasBox.of(shape, at)));
        }
        if (taken.isEmpty()) {
            return layered(direction);
        }
        for (CanvasShape shape : shapes) {
            if (!placed.containsKey(shape.id())) {
                Position caller = arrows.stream()
                        .filter(arrow -> arrow.to().equals(shape.id()))
                        .flatMap(arrow -> Stream.ofNullable(placed.get(arrow.from())))
                        .findFirst()
                        .orElse(new Position(0, 0));
                CanvasBox free = Stream.iterate(caller.x(), x -> x + STEP)
                        .map(x -> new CanvasBox(x, caller.y() + STEP, shape.width(), shape.height()))
                        .filter(box -> taken.stream().noneMatch(other -> other.isNear(box, GAP)))
                        .findFirst()
                        .orElseThrow();
                taken.add(free);
                placed.put(shape.id(), new Position((int) free.x(), (int) free.y()));
            }
        }
        return placed;
    }

    private Map<String, Position> layered(Direction direction) {
        List<Node> nodes = shapes.stream()
                .map(shape -> new Node(shape.id(), shape.width(), shape.height()))
                .toList();
        int labelSpace = arrows.stream()
                .mapToInt(direction == Direction.DOWN ? CanvasArrow::labelHeight : CanvasArrow::labelWidth)
                .max()
                .orElse(0);
        List<Edge> edges = new ArrayList<>();
        Set<String> visited = new HashSet<>();
        shapes.forEach(shape -> addForwardEdges(shape.id(), new HashSet<>(), visited, edges));
        Map<String, Position> placed = new HashMap<>();
        for (Box box : LayeredGraphLayout.of(nodes, edges, direction, new Spacing(40 + labelSpace, GAP, 14))
                .boxes()) {
            placed.put(box.id(), new Position((int) (box.x() + box.width() / 2), (int) (box.y() + box.height() / 2)));
        }
        return placed;
    }

    /// A depth-first search that leaves out back edges, so that a cycle reads in the order of a request.
    private void addForwardEdges(String id, Set<String> path, Set<String> visited, List<Edge> edges) {
        if (!visited.add(id)) {
            return;
        }
        path.add(id);
        for (CanvasArrow arrow : arrows) {
            if (arrow.from().equals(id) && !path.contains(arrow.to())) {
                edges.add(new Edge(id, arrow.to()));
                addForwardEdges(arrow.to(), path, visited, edges);
            }
        }
        path.remove(id);
    }
}
