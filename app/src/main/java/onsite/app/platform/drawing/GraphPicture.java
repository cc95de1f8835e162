package onsite.app.platform.drawing;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import onsite.app.platform.drawing.SvgPicture.Shape;

/// Draws a graph. The first lines place its nodes in rows, with `.` for a gap. The edges follow: `a-b`, `a>b` if
/// directed, or `a>b:5` with a weight.
final class GraphPicture {
    private static final int RADIUS = 18;
    private static final int ACROSS = 78;
    private static final int DOWN = 74;
    private static final int BEND = 72;
    private static final Pattern EDGE = Pattern.compile("([^\\s>:-]+)([>-])([^\\s>:-]+)(?::(\\S+))?");

    private record Node(DiagramCell cell, double x, double y) {
        Node lower(double by) {
            return new Node(cell, x, y + by);
        }
    }

    /// @param arrow whether it's directed
    private record Edge(String from, String to, boolean arrow, String weight, DiagramCell.Mark mark) {}

    private final Map<String, Node> nodes = new LinkedHashMap<>();
    private final List<Edge> edges = new ArrayList<>();
    private int columns;
    private int rows;

    private GraphPicture(List<String> lines) {
        for (String line : lines) {
            List<DiagramCell> cells = DiagramCell.read(line);
            if (EDGE.matcher(cells.getFirst().text()).matches()) {
                cells.forEach(this::addEdge);
            } else {
                addRow(cells);
            }
        }
    }

    static SvgPicture of(List<String> lines) {
        return new GraphPicture(lines).picture();
    }

    private void addRow(List<DiagramCell> cells) {
        for (int column = 0; column < cells.size(); column++) {
            DiagramCell cell = cells.get(column);
            if (!cell.isBlank()) {
                double x = 12 + RADIUS + column * ACROSS;
                nodes.put(cell.text(), new Node(cell, x, 2 + RADIUS + rows * DOWN));
            }
        }
        columns = Math.max(columns, cells.size());
        rows++;
    }

    private void addEdge(DiagramCell cell) {
        Matcher edge = EDGE.matcher(cell.text());
        if (!edge.matches() || !nodes.keySet().containsAll(Set.of(edge.group(1), edge.group(3)))) {
            throw new IllegalArgumentException("'" + cell.text() + "' isn't an edge between two nodes of this graph.");
        }
        String weight = edge.group(4) == null ? "" : edge.group(4);
        edges.add(new Edge(edge.group(1), edge.group(3), edge.group(2).equals(">"), weight, cell.mark()));
    }

    private SvgPicture picture() {
        boolean bent = edges.stream().anyMatch(e -> isBlocked(node(e.from), node(e.to)));
        double room = bent ? BEND / 2.0 : 0;
        nodes.replaceAll((name, node) -> node.lower(room));
        List<Shape> shapes = new ArrayList<>();
        edges.forEach(edge -> draw(edge, shapes));
        for (Node node : nodes.values()) {
            String style = node.cell.mark().style();
            shapes.add(new Shape.Circle(node.x, node.y, RADIUS, style));
            shapes.add(new Shape.Label(node.x, node.y, node.cell.text(), style));
            if (!node.cell.note().isEmpty()) {
                shapes.add(new Shape.Label(node.x, node.y + RADIUS + 11, node.cell.note(), "note " + style));
            }
        }
        return new SvgPicture(
                24 + 2 * RADIUS + (columns - 1) * ACROSS,
                (int) (4 + 2 * RADIUS + (rows - 1) * DOWN + 16 + 2 * room),
                "Graph: " + edges.stream().map(GraphPicture::sentence).collect(Collectors.joining("; ")),
                shapes);
    }

    private Node node(String name) {
        return Objects.requireNonNull(nodes.get(name));
    }

    private static String sentence(Edge edge) {
        return edge.from
                + (edge.arrow ? " to " : " and ")
                + edge.to
                + (edge.weight.isEmpty() ? "" : ", " + edge.weight);
    }

    private void draw(Edge edge, List<Shape> shapes) {
        Node from = node(edge.from);
        Node to = node(edge.to);
        double length = Math.hypot(to.x - from.x, to.y - from.y);
        double across = (to.x - from.x) / length;
        double down = (to.y - from.y) / length;
        // Curve to the right, to clear the reverse edge or other nodes.
        boolean paired = edges.stream().anyMatch(e -> e.from.equals(edge.to) && e.to.equals(edge.from));
        double aside = isBlocked(from, to) ? BEND : paired ? 10 : 0;
        double middleX = (from.x + to.x) / 2 - down * aside;
        double middleY = (from.y + to.y) / 2 + across * aside;
        double startX = towards(from.x, from.y, middleX, middleY, true);
        double startY = towards(from.x, from.y, middleX, middleY, false);
        double endX = towards(to.x, to.y, middleX, middleY, true);
        double endY = towards(to.x, to.y, middleX, middleY, false);
        var path = new StringBuilder("M" + SvgPicture.at(startX, startY))
                .append("Q" + SvgPicture.at(middleX, middleY) + " " + SvgPicture.at(endX, endY));
        if (edge.arrow) {
            double angle = Math.atan2(endY - middleY, endX - middleX);
            for (double side : new double[] {-0.5, 0.5}) {
                path.append("M" + SvgPicture.at(endX, endY) + "L")
                        .append(SvgPicture.at(endX - 9 * Math.cos(angle + side), endY - 9 * Math.sin(angle + side)));
            }
        }
        shapes.add(new Shape.Line(path.toString(), edge.mark.style()));
        if (!edge.weight.isEmpty()) {
            double x = (from.x + to.x) / 4 + middleX / 2;
            double y = (from.y + to.y) / 4 + middleY / 2;
            shapes.add(new Shape.Label(x, y, edge.weight, "weight " + edge.mark.style()));
        }
    }

    /// A point on the circle of a node, in the direction of another point.
    private static double towards(double x, double y, double toX, double toY, boolean horizontal) {
        double part = (RADIUS + 3) / Math.hypot(toX - x, toY - y);
        return horizontal ? x + (toX - x) * part : y + (toY - y) * part;
    }

    /// Whether another node is on the straight line between two.
    private boolean isBlocked(Node from, Node to) {
        double length = Math.hypot(to.x - from.x, to.y - from.y);
        return nodes.values().stream()
                .filter(node -> !node.equals(from) && !node.equals(to))
                .anyMatch(node -> {
                    double detour =
                            Math.hypot(node.x - from.x, node.y - from.y) + Math.hypot(to.x - node.x, to.y - node.y);
                    return detour < length + 4;
                });
    }
}
