package onsite.app.platform.drawing;

import onsite.systemdesign.drawing.DiagramLayout.Position;

/// A rectangle in a system design, by its center.
record CanvasBox(double x, double y, double width, double height) {
    static CanvasBox of(CanvasShape shape, Position at) {
        return new CanvasBox(at.x(), at.y(), shape.width(), shape.height());
    }

    boolean isNear(double otherX, double otherY, double gap) {
        return Math.abs(otherX - x) < width / 2 + gap && Math.abs(otherY - y) < height / 2 + gap;
    }

    boolean isNear(CanvasBox other, double gap) {
        return new CanvasBox(x, y, width + other.width, height + other.height).isNear(other.x, other.y, gap);
    }

    CanvasBox union(CanvasBox other) {
        double left = Math.min(x - width / 2, other.x - other.width / 2);
        double right = Math.max(x + width / 2, other.x + other.width / 2);
        double top = Math.min(y - height / 2, other.y - other.height / 2);
        double bottom = Math.max(y + height / 2, other.y + other.height / 2);
        return new CanvasBox((left + right) / 2, (top + bottom) / 2, right - left, bottom - top);
    }
}
