package onsite.systemdesign.imports;

import java.util.List;
import onsite.systemdesign.drawing.DiagramLayout.Position;

/// A rectangle in a [FreeformDrawing]. A point is one without width and height.
record Bounds(double left, double top, double right, double bottom) {
    static Bounds point(double x, double y) {
        return new Bounds(x, y, x, y);
    }

    /// @param all at least one
    static Bounds around(List<Bounds> all) {
        return all.stream().reduce(Bounds::union).orElseThrow();
    }

    Bounds union(Bounds other) {
        return new Bounds(
                Math.min(left, other.left),
                Math.min(top, other.top),
                Math.max(right, other.right),
                Math.max(bottom, other.bottom));
    }

    double width() {
        return right - left;
    }

    double height() {
        return bottom - top;
    }

    double area() {
        return width() * height();
    }

    Bounds center() {
        return point((left + right) / 2, (top + bottom) / 2);
    }

    /// Zero if they overlap.
    double distanceTo(Bounds other) {
        return Math.hypot(
                Math.max(0, Math.max(left - other.right, other.left - right)),
                Math.max(0, Math.max(top - other.bottom, other.top - bottom)));
    }

    /// The distance from a point to the outline, whether it's inside or outside.
    double distanceFromOutline(Bounds point) {
        double depth = Math.min(
                Math.min(point.left - left, right - point.left), Math.min(point.top - top, bottom - point.top));
        return depth > 0 ? depth : distanceTo(point);
    }

    /// Whether the other one is clearly smaller, and has its center in this one.
    boolean surrounds(Bounds other) {
        return area() > 1.5 * other.area() && distanceTo(other.center()) == 0;
    }

    /// The center, relative to another rectangle's top left corner.
    Position positionIn(Bounds whole) {
        return new Position((int) Math.round(center().left - whole.left), (int) Math.round(center().top - whole.top));
    }
}
