package onsite.app.platform.drawing;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import onsite.app.platform.drawing.DesignCanvas.Placed;
import onsite.systemdesign.drawing.DiagramLayout.Position;

/// Makes room for a shape that has grown. Everything on a crowded side moves away together, so rows stay
/// aligned, and nothing else collides.
public final class CanvasSpacing {
    /// Enough for an arrow with a short label.
    private static final int GAP = 72;

    private static final int MARGIN = 16;

    private CanvasSpacing() {}

    private enum Side {
        LEFT(-1, 0),
        RIGHT(1, 0),
        ABOVE(0, -1),
        BELOW(0, 1);

        private final int dx;
        private final int dy;

        Side(int dx, int dy) {
            this.dx = dx;
            this.dy = dy;
        }

        /// The free space between two boxes; negative unless the other one is wholly on this side.
        double gap(CanvasBox box, CanvasBox other) {
            double sizes = dx == 0 ? box.height() + other.height() : box.width() + other.width();
            return dx * (other.x() - box.x()) + dy * (other.y() - box.y()) - sizes / 2;
        }

        /// The free space on the other axis.
        double gapAcross(CanvasBox box, CanvasBox other) {
            return dx == 0
                    ? Math.max(LEFT.gap(box, other), RIGHT.gap(box, other))
                    : Math.max(ABOVE.gap(box, other), BELOW.gap(box, other));
        }
    }

    /// The new position of every shape.
    ///
    /// @param before and `after` are the same shape, at the same position
    public static Map<String, Position> around(Placed before, Placed after, DesignCanvas canvas) {
        CanvasBox old = CanvasBox.of(before.shape(), before.at());
        CanvasBox grown = CanvasBox.of(after.shape(), after.at());
        Map<String, Position> positions = new LinkedHashMap<>(canvas.positions());
        for (Side side : Side.values()) {
            int shift = canvas.shapes().stream()
                    .map(each -> CanvasBox.of(
                            each.shape(),
                            Objects.requireNonNull(positions.get(each.shape().id()))))
                    .mapToInt(other -> missingSpace(side, old, grown, other))
                    .reduce(0, Math::max);
            positions.replaceAll((_, at) -> side.gap(old, new CanvasBox(at.x(), at.y(), 0, 0)) > 0
                    ? new Position(at.x() + side.dx * shift, at.y() + side.dy * shift)
                    : at);
        }
        return positions;
    }

    private static int missingSpace(Side side, CanvasBox old, CanvasBox grown, CanvasBox other) {
        double gap = side.gap(old, other);
        boolean isInTheWay = gap >= 0 && gap >= side.gapAcross(old, other) && side.gapAcross(grown, other) < MARGIN;
        return isInTheWay ? (int) Math.ceil(Math.min(gap, GAP) - side.gap(grown, other)) : 0;
    }
}
