package onsite.app.drawing;

import java.util.List;
import java.util.Locale;

/// Shapes in pixels, from the upper left corner. Later shapes cover earlier ones.
///
/// @param description for people who can't see the picture
public record Picture(int width, int height, String description, List<Shape> shapes) {

    /// The classes are defined in `onsite.css`: `on` for marked and `off` for faded shapes.
    public sealed interface Shape {
        record Box(double x, double y, double width, double height, String style) implements Shape {}

        record Circle(double x, double y, double radius, String style) implements Shape {}

        /// @param path as in the attribute `d`
        record Line(String path, String style) implements Shape {}

        /// @param x its middle
        /// @param y its middle
        record Word(double x, double y, String text, String style) implements Shape {}
    }

    public Picture {
        shapes = List.copyOf(shapes);
    }

    static String at(double x, double y) {
        return String.format(Locale.ROOT, "%.1f %.1f", x, y);
    }
}
