package onsite.app.platform.drawing;

import java.util.List;
import java.util.Locale;

/// Shapes in pixels, from the upper left corner. Later shapes cover earlier ones.
///
/// @param description for screen readers
public record SvgPicture(int width, int height, String description, List<Shape> shapes) {

    /// The classes are defined in `onsite.css`: `on` for marked and `off` for faded shapes.
    public sealed interface Shape {
        record Box(double x, double y, double width, double height, String style) implements Shape {}

        record Circle(double x, double y, double radius, String style) implements Shape {}

        /// @param path SVG path data
        record Line(String path, String style) implements Shape {}

        /// A text label, centered on `x` and `y`.
        record Label(double x, double y, String text, String style) implements Shape {}
    }

    public SvgPicture {
        shapes = List.copyOf(shapes);
    }

    static String at(double x, double y) {
        return String.format(Locale.ROOT, "%.1f %.1f", x, y);
    }
}
