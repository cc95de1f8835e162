package onsite.app.platform.drawing;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import onsite.app.platform.drawing.DesignCanvas.Placed;
import onsite.app.platform.drawing.LayeredGraphLayout.Direction;
import onsite.systemdesign.drawing.DiagramLayout.Position;
import onsite.systemdesign.imports.DrawingImporter;
import onsite.systemdesign.imports.ImportedDrawing.Flow;

/// Finds room for an imported drawing, to the right of what's on the board. It keeps the drawing's own arrangement,
/// and only spreads it out if the board's shapes are larger than the original's.
public final class CanvasInsertion {
    private static final int GAP = 24;
    private static final int DISTANCE = 120;
    private static final List<Double> SCALES = List.of(1.0, 1.2, 1.4, 1.7, 2.0);

    private CanvasInsertion() {}

    /// The position of every shape.
    ///
    /// @param before the positions of the shapes that were there already
    public static Map<String, Position> of(DrawingImporter.Result imported, Map<String, Position> before) {
        Flow flow = imported.flow();
        boolean isAcross = flow == Flow.RIGHT || flow == Flow.LEFT;
        DesignCanvas canvas = DesignCanvas.tidied(imported.text(), isAcross ? Direction.RIGHT : Direction.DOWN);
        Map<String, Position> given = imported.positions().isEmpty() ? mirrored(canvas, flow) : imported.positions();
        Map<String, Position> positions = new LinkedHashMap<>();
        List<CanvasBox> old = new ArrayList<>();
        List<CanvasShape> added = new ArrayList<>();
        for (Placed each : canvas.shapes()) {
            String id = each.shape().id();
            if (imported.added().contains(id)) {
                added.add(each.shape());
            } else {
                positions.put(id, before.getOrDefault(id, each.at()));
                old.add(CanvasBox.of(each.shape(), before.getOrDefault(id, each.at())));
            }
        }
        Map<String, CanvasBox> boxes = arranged(added, given);
        CanvasBox drawing = boxes.values().stream().reduce(CanvasBox::union).orElse(new CanvasBox(0, 0, 0, 0));
        CanvasBox taken = old.stream().reduce(CanvasBox::union).orElse(drawing);
        double dx = old.isEmpty() ? 0 : taken.x() + (taken.width() + drawing.width()) / 2 + DISTANCE - drawing.x();
        double dy = taken.y() - drawing.y();
        boxes.forEach((id, box) -> positions.put(id, new Position((int) (box.x() + dx), (int) (box.y() + dy))));
        return positions;
    }

    /// The layout only runs down or to the right.
    private static Map<String, Position> mirrored(DesignCanvas canvas, Flow flow) {
        Map<String, Position> positions = new LinkedHashMap<>(canvas.positions());
        positions.replaceAll(
                (_, at) -> new Position(flow == Flow.LEFT ? -at.x() : at.x(), flow == Flow.UP ? -at.y() : at.y()));
        return positions;
    }

    /// A shape that has no position goes to the top left, and one that's still in the way moves aside.
    private static Map<String, CanvasBox> arranged(List<CanvasShape> shapes, Map<String, Position> given) {
        List<CanvasShape> parts = shapes.stream()
                .filter(shape -> shape.isPart() && given.containsKey(shape.id()))
                .toList();
        double scale = SCALES.stream()
                .filter(each -> !overlap(
                        parts.stream().map(part -> box(part, given, each)).toList()))
                .findFirst()
                .orElse(SCALES.getLast());
        Map<String, CanvasBox> boxes = new LinkedHashMap<>();
        for (CanvasShape shape : shapes) {
            CanvasBox box = box(shape, given, scale);
            boxes.put(shape.id(), nearestFree(box, List.copyOf(boxes.values())));
        }
        return boxes;
    }

    private static CanvasBox nearestFree(CanvasBox box, List<CanvasBox> taken) {
        for (int distance = 0; ; distance += GAP) {
            for (int[] direction : new int[][] {{0, -1}, {0, 1}, {-1, 0}, {1, 0}}) {
                var moved = new CanvasBox(
                        box.x() + direction[0] * distance,
                        box.y() + direction[1] * distance,
                        box.width(),
                        box.height());
                if (taken.stream().noneMatch(other -> other.isNear(moved, GAP))) {
                    return moved;
                }
            }
        }
    }

    private static CanvasBox box(CanvasShape shape, Map<String, Position> given, double scale) {
        Position at = given.getOrDefault(shape.id(), new Position(-DISTANCE, 0));
        return new CanvasBox(scale * at.x(), scale * at.y(), shape.width(), shape.height());
    }

    private static boolean overlap(List<CanvasBox> boxes) {
        for (int i = 0; i < boxes.size(); i++) {
            CanvasBox box = boxes.get(i);
            if (boxes.stream().limit(i).anyMatch(other -> other.isNear(box, GAP))) {
                return true;
            }
        }
        return false;
    }
}
