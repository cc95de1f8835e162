package onsite.systemdesign.imports;

import java.util.List;

/// The straight continuation of an arrow beyond one of its ends.
///
/// @param dx and `dy` are a unit vector, or both zero if the arrow has no length
record Ray(Bounds origin, double dx, double dy) {
    private static final int STEP = 4;

    /// @param path at least one point
    static Ray leaving(List<Bounds> path) {
        Bounds last = path.getLast();
        for (Bounds before : path.reversed()) {
            double length = before.distanceTo(last);
            if (length > 0) {
                return new Ray(last, (last.left() - before.left()) / length, (last.top() - before.top()) / length);
            }
        }
        return new Ray(last, 0, 0);
    }

    /// Whether the center is beyond the origin, and not beside the arrow.
    boolean hasAhead(Bounds other) {
        Bounds center = other.center();
        return dx * (center.left() - origin.left()) + dy * (center.top() - origin.top()) >= 0;
    }

    /// Whether it meets a rectangle within so many pixels.
    boolean hits(Bounds other, int length) {
        if (origin.distanceTo(other) > length) {
            return false;
        }
        for (int at = 0; at <= length; at += STEP) {
            if (Bounds.point(origin.left() + at * dx, origin.top() + at * dy).distanceTo(other) <= STEP) {
                return true;
            }
        }
        return false;
    }
}
