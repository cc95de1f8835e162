package onsite.app.exercises.incident;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.IntToDoubleFunction;
import java.util.stream.IntStream;
import onsite.app.platform.html.PlotArea;

/// A time series chart over the shift, rendered by `chart.jte`. It stretches to any width, so that all charts on a page
/// line up.
///
/// @param columns the width of the shapes' coordinate system; its height is 100
public record TimeSeriesChart(int columns, List<Shape> shapes, List<Mark> marks) {

    private static final int COLUMNS_MAX = 300;

    /// @param style a class of `incident.css`
    public record Shape(String style, String path) {}

    /// A dashed vertical line that marks an event.
    ///
    /// @param x such as `42.0%`
    /// @param label may be empty
    /// @param row of the label, from the top
    /// @param ends whether the label is to the left of the line
    /// @param minor whether phones hide the label
    public record Mark(String x, String label, int row, boolean ends, boolean minor) {}

    /// An event to mark on the chart.
    record Moment(int second, String label, boolean minor) {}

    /// One value per second.
    record Series(String style, IntToDoubleFunction values) {}

    public TimeSeriesChart {
        shapes = List.copyOf(shapes);
        marks = List.copyOf(marks);
    }

    /// An area chart, with later series in front. The first series sets the scale.
    ///
    /// @param least the minimum value for the top of the y-axis
    static TimeSeriesChart areas(int seconds, double least, Series... all) {
        double[] first = columns(seconds, all[0].values());
        double top = Math.max(least, Arrays.stream(first).max().orElse(0));
        List<Shape> shapes = new ArrayList<>();
        for (Series series : all) {
            var path = new StringBuilder("M0 100");
            for (double value : columns(seconds, series.values())) {
                // One failure must be visible next to hundreds.
                double height = value > 0 ? Math.clamp(100 * value / top, 4, 100) : 0;
                path.append('V').append(Math.round(100 - height)).append("h1");
            }
            shapes.add(new Shape(series.style(), path + "V100Z"));
        }
        return new TimeSeriesChart(first.length, shapes, List.of());
    }

    /// @param values NaN where nothing was measured, which leaves a gap
    static TimeSeriesChart line(int seconds, double least, IntToDoubleFunction values) {
        double[] columns = columns(seconds, values);
        double top = Math.max(
                least, Arrays.stream(columns).filter(Double::isFinite).max().orElse(least));
        var path = new StringBuilder();
        for (int i = 0; i < columns.length; i++) {
            if (Double.isFinite(columns[i])) {
                long y = Math.round(100 - 100 * columns[i] / top);
                boolean joined = i > 0 && Double.isFinite(columns[i - 1]);
                path.append(joined ? "L" : "M").append(i).append(' ').append(y).append("h1");
            }
        }
        return new TimeSeriesChart(columns.length, List.of(new Shape("real", path.toString())), List.of());
    }

    private static double[] columns(int seconds, IntToDoubleFunction values) {
        int count = Math.clamp(seconds, 1, COLUMNS_MAX);
        return IntStream.range(0, count)
                .mapToDouble(i -> IntStream.range(i * seconds / count, (i + 1) * seconds / count)
                        .mapToDouble(values)
                        .filter(Double::isFinite)
                        .average()
                        .orElse(Double.NaN))
                .toArray();
    }

    /// Adds event marks. Each label goes in the first row where it fits, even on a phone.
    ///
    /// @param moments in order
    TimeSeriesChart marked(int seconds, List<Moment> moments) {
        List<Mark> placed = new ArrayList<>();
        List<Double> taken = new ArrayList<>();
        for (Moment moment : moments) {
            double x = Math.min(100, 100.0 * moment.second() / Math.max(1, seconds));
            double width = moment.label().length() * (moment.minor() ? 1.1 : 2.2) + 2;
            boolean ends = x + width > 100;
            double from = ends ? x - width : x;
            int row = 0;
            if (!moment.label().isEmpty()) {
                while (row < taken.size() && taken.get(row) > from) {
                    row++;
                }
                if (row == taken.size()) {
                    taken.add(0.0);
                }
                taken.set(row, from + width);
            }
            placed.add(new Mark(PlotArea.fixed(x) + "%", moment.label(), row, ends, moment.minor()));
        }
        return new TimeSeriesChart(columns, shapes, placed);
    }

    /// The pixels that the labels need above the shapes.
    public int headroom() {
        return marks.stream()
                .filter(mark -> !mark.label().isEmpty())
                .mapToInt(mark -> 18 * mark.row() + 24)
                .max()
                .orElse(0);
    }
}
