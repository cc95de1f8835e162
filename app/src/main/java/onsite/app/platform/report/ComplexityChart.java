package onsite.app.platform.report;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.LongFunction;
import java.util.function.ToLongFunction;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import onsite.app.platform.html.PlotArea;
import onsite.app.platform.text.ComplexityDescriber;
import onsite.coach.mock.BigO;
import onsite.exercise.ComplexityClass;
import onsite.exercise.Judgement.MeasuredComplexity;
import onsite.exercise.Judgement.MeasuredMemory;
import onsite.exercise.text.HumanFormat;

/// A log-log chart of measured time or memory over input size, beside the expected growth. A polynomial is a straight
/// line.
///
/// @param sentence the chart's text summary
/// @param measured the points of a polyline
/// @param asked the expected growth, as a polyline through the first measured point; empty if it can't be drawn
/// @param amount the measured quantity, such as `CPU time`
public record ComplexityChart(
        String sentence,
        String measured,
        String asked,
        List<PlotArea.Dot> dots,
        List<PlotArea.Tick> across,
        List<PlotArea.Tick> up,
        String measuredLabel,
        String askedLabel,
        String amount,
        List<Row> rows) {
    public record Row(String size, String amount) {}

    public ComplexityChart {
        dots = List.copyOf(dots);
        across = List.copyOf(across);
        up = List.copyOf(up);
        rows = List.copyOf(rows);
    }

    /// @param amount microseconds or bytes
    private record Point(long size, long amount) {}

    /// The measured quantity's name and formatter.
    private record Quantity(String name, LongFunction<String> words) {}

    static ComplexityChart of(MeasuredComplexity complexity, ComplexityDescriber words) {
        return of(
                words.time(complexity),
                words.timeBound().isPresent() || words.isPerCall(),
                complexity.expected(),
                complexity.measured(),
                complexity.points().stream()
                        .map(point -> new Point(point.size(), point.cpuMicros()))
                        .toList(),
                new Quantity("CPU time", HumanFormat::micros));
    }

    static ComplexityChart of(MeasuredMemory memory, ComplexityDescriber words) {
        MeasuredMemory shown = memory.extra().orElse(memory);
        return of(
                words.memory(memory),
                words.spaceBound(memory).isPresent(),
                shown.expected(),
                shown.measured(),
                shown.amounts().stream()
                        .map(amount -> new Point(amount.size(), amount.bytes()))
                        .toList(),
                new Quantity(words.bytes(memory), HumanFormat::bytes));
    }

    /// @param besideBound whether the sentence states a bound that differs from the expected growth
    private static ComplexityChart of(
            String sentence,
            boolean besideBound,
            ComplexityClass expected,
            Optional<ComplexityClass> measured,
            List<Point> all,
            Quantity quantity) {
        List<Point> points =
                all.stream().filter(p -> p.size() > 0 && p.amount() > 0).toList();
        Function<ComplexityClass, String> name = besideBound ? ComplexityChart::nameGrowth : BigO::of;
        String measuredLabel = "yours: " + measured.map(name).orElse("not clear");
        String askedLabel = "expected: " + name.apply(expected);
        if (points.size() < 2) {
            return new ComplexityChart(
                    sentence,
                    "",
                    "",
                    List.of(),
                    List.of(),
                    List.of(),
                    measuredLabel,
                    askedLabel,
                    quantity.name(),
                    List.of());
        }
        var x = Scale.over(points.stream().mapToLong(Point::size), PlotArea.LEFT, PlotArea.RIGHT);
        var y = Scale.over(points.stream().mapToLong(Point::amount), PlotArea.BOTTOM, PlotArea.TOP);
        var line = new StringBuilder();
        var wanted = new StringBuilder();
        List<PlotArea.Dot> dots = new ArrayList<>();
        List<Row> rows = new ArrayList<>();
        double unit = points.getFirst().amount()
                / value(expected, (double) points.getFirst().size());
        for (Point point : points) {
            String px = PlotArea.fixed(x.place((double) point.size()));
            String py = PlotArea.fixed(y.place((double) point.amount()));
            String size = String.format(Locale.ROOT, "%,d", point.size());
            String amount = quantity.words().apply(point.amount());
            line.append(px).append(',').append(py).append(' ');
            double asked = y.place(unit * value(expected, (double) point.size()));
            wanted.append(px)
                    .append(',')
                    .append(PlotArea.fixed(Math.clamp(asked, PlotArea.TOP, PlotArea.BOTTOM)))
                    .append(' ');
            dots.add(new PlotArea.Dot(px, py, "n = " + size + ": " + amount));
            rows.add(new Row(size, amount));
        }
        return new ComplexityChart(
                sentence,
                line.toString().strip(),
                wanted.toString().strip(),
                dots,
                ticks(points, Point::size, x, size -> String.format(Locale.ROOT, "n = %,d", size)),
                ticks(points, Point::amount, y, quantity.words()),
                measuredLabel,
                askedLabel,
                quantity.name(),
                rows);
    }

    private static String nameGrowth(ComplexityClass growth) {
        return switch (growth) {
            case CONSTANT -> "constant";
            case EXPONENTIAL -> "exponential";
            default -> "grows like " + HumanFormat.growth(growth);
        };
    }

    private static double value(ComplexityClass growth, double n) {
        double log = Math.max(1, Math.log(n) / Math.log(2));
        return switch (growth) {
            case CONSTANT -> 1;
            case LOGARITHMIC -> log;
            case LINEAR -> n;
            case LINEARITHMIC -> n * log;
            case QUADRATIC -> n * n;
            case QUADRATIC_LOG -> n * n * log;
            case CUBIC -> n * n * n;
            case EXPONENTIAL -> Math.pow(2, Math.min(n, 1000));
        };
    }

    private static List<PlotArea.Tick> ticks(
            List<Point> points, ToLongFunction<Point> axis, Scale scale, LongFunction<String> words) {
        return Stream.of(points.getFirst(), points.getLast())
                .mapToLong(axis)
                .distinct()
                .mapToObj(value -> new PlotArea.Tick(PlotArea.fixed(scale.place((double) value)), words.apply(value)))
                .toList();
    }

    /// A logarithmic scale from values to coordinates.
    private record Scale(double low, double high, double from, double to) {
        static Scale over(LongStream values, double from, double to) {
            var range = values.summaryStatistics();
            double low = (double) range.getMin();
            return new Scale(Math.log(low), Math.log(Math.max((double) range.getMax(), low * 2)), from, to);
        }

        double place(double value) {
            return from + (to - from) * (Math.log(value) - low) / (high - low);
        }
    }
}
