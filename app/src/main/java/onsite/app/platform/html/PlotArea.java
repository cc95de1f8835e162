package onsite.app.platform.html;

import java.util.Locale;

/// The bounds of a chart's plot area, in SVG units.
public final class PlotArea {
    public static final int LEFT = 64;
    public static final int TOP = 8;
    public static final int RIGHT = 400;
    public static final int BOTTOM = 168;

    private PlotArea() {}

    /// @param title the tooltip
    public record Dot(String x, String y, String title) {}

    /// A mark on an axis.
    public record Tick(String at, String label) {}

    /// Formats a coordinate for an SVG attribute.
    public static String fixed(double value) {
        return String.format(Locale.ROOT, "%.1f", value);
    }
}
