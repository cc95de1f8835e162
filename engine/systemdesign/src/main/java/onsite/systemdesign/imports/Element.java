package onsite.systemdesign.imports;

import java.util.List;

/// A shape, text or arrow of a [FreeformDrawing].
///
/// @param type by Excalidraw's names, such as `rectangle`, `text` or `arrow`; or `cylinder`, `icon` or `note`
/// @param text may be empty
/// @param icon what a shape from a library shows, such as `load balancer`; may be empty
/// @param container the id of the shape or arrow that this text is bound to; may be empty
/// @param groups outermost first
/// @param points an arrow's path, or two corners of a shape; at least one
record Element(
        String id,
        String type,
        String text,
        String icon,
        String container,
        List<String> groups,
        List<Bounds> points,
        Bounds bounds,
        End start,
        End end) {
    /// How an end of an arrow is drawn. A mark is anything that doesn't point, such as a dot, a bar or a diamond.
    enum Tip {
        NONE,
        MARK,
        HEAD
    }

    /// @param boundTo the id of an element; may be empty
    record End(String boundTo, Tip tip) {
        static final End NONE = new End("", Tip.NONE);
    }

    Element {
        groups = List.copyOf(groups);
        points = List.copyOf(points);
    }

    boolean is(String... types) {
        return List.of(types).contains(type);
    }

    /// Whether it has an inside that text can be written in.
    boolean isShape() {
        boolean isPolygon = is("line") && points.size() > 3 && points.getFirst().distanceTo(points.getLast()) < 10;
        return isPolygon || is("rectangle", "ellipse", "diamond", "image", "embeddable", "iframe", "cylinder", "icon");
    }

    boolean isFrame() {
        return is("frame", "magicframe");
    }

    /// Whether it has two heads, or nothing at either end.
    boolean isTwoWay() {
        return start.tip() == end.tip() && start.tip() != Tip.MARK;
    }

    /// Whether its only head is where it was started.
    boolean isBackward() {
        return start.tip() == Tip.HEAD && end.tip() != Tip.HEAD;
    }

    /// The way on from its first point.
    Ray startRay() {
        return Ray.leaving(points.reversed());
    }

    /// The way on from its last point.
    Ray endRay() {
        return Ray.leaving(points);
    }

    /// The distance between its path and a rectangle, measured at 20 points of each segment.
    double pathDistanceTo(Bounds other) {
        double least = Double.POSITIVE_INFINITY;
        for (int i = 1; i < points.size(); i++) {
            Bounds from = points.get(i - 1);
            Bounds to = points.get(i);
            for (int step = 0; step < 20; step++) {
                double share = (step + 0.5) / 20;
                Bounds point = Bounds.point(
                        from.left() + share * (to.left() - from.left()), from.top() + share * (to.top() - from.top()));
                least = Math.min(least, point.distanceTo(other));
            }
        }
        return least;
    }
}
