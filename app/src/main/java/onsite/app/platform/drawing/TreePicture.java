package onsite.app.platform.drawing;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import onsite.app.platform.drawing.SvgPicture.Shape;

/// A binary tree, written level by level like the inputs of problems, with `.` for a missing child.
final class TreePicture {
    private static final int RADIUS = 18;
    private static final int ACROSS = 38;
    private static final int DOWN = 58;

    private final List<Shape> lines = new ArrayList<>();
    private final List<Shape> nodes = new ArrayList<>();
    private final List<String> sentences = new ArrayList<>();
    private int placed;
    private int deepest;

    private TreePicture() {}

    private static final class Node {
        private final DiagramCell cell;
        private final List<Node> children = new ArrayList<>(); // left, then right

        Node(DiagramCell cell) {
            this.cell = cell;
        }

        boolean isMissing() {
            return cell.isBlank();
        }
    }

    private record Place(double x, double y) {}

    static SvgPicture of(List<String> lines) {
        var picture = new TreePicture();
        picture.place(read(DiagramCell.read(String.join(" ", lines))), 0);
        List<Shape> shapes = new ArrayList<>(picture.lines);
        shapes.addAll(picture.nodes);
        return new SvgPicture(
                4 + 2 * RADIUS + (picture.placed - 1) * ACROSS,
                4 + 2 * RADIUS + picture.deepest * DOWN + 16,
                "Tree: " + String.join("; ", picture.sentences),
                shapes);
    }

    private static Node read(List<DiagramCell> cells) {
        var root = new Node(cells.getFirst());
        Queue<Node> parents = new ArrayDeque<>(List.of(root));
        for (DiagramCell cell : cells.subList(1, cells.size())) {
            Node parent = parents.peek();
            if (parent == null) {
                throw new IllegalArgumentException("'" + cell.text() + "' has no parent.");
            }
            var child = new Node(cell);
            parent.children.add(child);
            if (parent.children.size() == 2) {
                parents.remove();
            }
            if (!child.isMissing()) {
                parents.add(child);
            }
        }
        return root;
    }

    private void placeChild(Node parent, int side, int depth, List<Place> below, List<String> names) {
        if (side < parent.children.size() && !parent.children.get(side).isMissing()) {
            Node child = parent.children.get(side);
            names.add((side == 0 ? "left " : "right ") + child.cell.text());
            below.add(place(child, depth + 1));
        }
    }

    /// Nodes are placed from left to right in the order of an inorder traversal.
    private Place place(Node node, int depth) {
        deepest = Math.max(deepest, depth);
        List<Place> below = new ArrayList<>();
        List<String> names = new ArrayList<>();
        placeChild(node, 0, depth, below, names);
        var here = new Place(2 + RADIUS + placed++ * ACROSS, 2 + RADIUS + depth * DOWN);
        placeChild(node, 1, depth, below, names);
        for (Place child : below) {
            lines.add(new Shape.Line("M" + SvgPicture.at(here.x, here.y) + "L" + SvgPicture.at(child.x, child.y), ""));
        }
        String style = node.cell.mark().style();
        nodes.add(new Shape.Circle(here.x, here.y, RADIUS, style));
        nodes.add(new Shape.Label(here.x, here.y, node.cell.text(), style));
        if (!node.cell.note().isEmpty()) {
            nodes.add(new Shape.Label(here.x, here.y + RADIUS + 10, node.cell.note(), "note"));
        }
        if (!names.isEmpty()) {
            sentences.add(node.cell.text() + " has " + String.join(" and ", names));
        }
        return here;
    }
}
