package onsite.app.exercises.systems;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.DoubleUnaryOperator;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import onsite.app.exercises.systems.LiveSystem.Sample;
import onsite.app.platform.html.PlotArea;
import onsite.exercise.text.HumanFormat;

/// A chart of the last minute: latency above, and throughput below.
///
/// @param seconds how far back it goes; less than a minute for a system that just started
/// @param p99 SVG path data, like the other series
/// @param failed one line for each second with failed requests
/// @param ticks of the latency axis, and the target rate
/// @param changes faults turned on or off
public record LoadChart(
        int width,
        int height,
        int seconds,
        String p99,
        String median,
        String succeeded,
        String failed,
        List<PlotArea.Tick> ticks,
        List<Change> changes) {
    static final int LEFT = 56;
    private static final int TOP = 24;
    private static final int BAND = 128;
    private static final int GAP = 72;
    private static final int BOTTOM = 24;
    private static final int SECONDS_MIN = 10;

    /// Outliers are clipped at this multiple of the top tick. Clipping right at the tick would suggest that they
    /// had that value.
    private static final double OFF_SCALE = 1.08;

    /// The y coordinate of the lowest row of labels, which is above the curves.
    private static final int LABELS = -4;

    private static final int ROW = 22;
    private static final double LETTER = 7;

    /// A label above the chart, and a line down from it.
    ///
    /// @param at the x coordinate of its line
    /// @param left where its label starts
    /// @param y its label's position: higher if it would overlap earlier ones
    public record Change(double at, String label, double left, int y) {
        public double right() {
            return left + LETTER * label.length();
        }

        public String x() {
            return PlotArea.fixed(at);
        }

        public String middle() {
            return PlotArea.fixed((left + right()) / 2);
        }
    }

    /// The y coordinate of the latency chart's title, above all labels.
    public int title() {
        return changes.stream().mapToInt(Change::y).min().orElse(LABELS) - ROW;
    }

    /// SVG path data of a change's line. It pauses behind other labels.
    public String line(Change change) {
        var path = new StringBuilder("M" + change.x() + " " + (change.y() + 8));
        for (int y = change.y() + ROW; y <= LABELS; y += ROW) {
            int row = y;
            if (changes.stream()
                    .anyMatch(
                            other -> other.y() == row && other.left() <= change.at() && change.at() <= other.right())) {
                path.append("V").append(row - 8).append("m0 16");
            }
        }
        return path.append("V").append(height - BOTTOM).toString();
    }

    /// Centers the label on its line, in the lowest row that has room.
    private static Change change(double x, String label, int width, List<Change> earlier) {
        double length = LETTER * label.length();
        double left = Math.max(0, Math.min(x - length / 2, width - length));
        Set<Integer> taken = earlier.stream()
                .filter(other -> other.left() < left + length + LETTER && left < other.right() + LETTER)
                .map(Change::y)
                .collect(Collectors.toSet());
        int y = LABELS;
        while (taken.contains(y)) {
            y -= ROW;
        }
        return new Change(x, label, left, y);
    }

    /// The y coordinate of the throughput chart's title.
    public int bandTitle() {
        return height - BOTTOM - BAND + GAP - 26;
    }

    /// The label of the left edge.
    public String since() {
        return seconds == LiveSystem.SECONDS ? "a minute ago" : seconds + " seconds ago";
    }

    /// @param rate the target requests per second
    static LoadChart of(List<Sample> samples, int rate, int width, int height) {
        int zero = height - BOTTOM - BAND;
        double millisMax = round(most(samples));
        double requestsMax = Math.max(
                Math.max(1, rate),
                max(samples, each -> each.load().succeeded() + each.load().failed()));
        DoubleUnaryOperator latency = millis -> zero - (zero - TOP) * Math.min(OFF_SCALE, millis / millisMax);
        int seconds = Math.max(SECONDS_MIN, samples.size());
        double step = (double) (width - LEFT) / (seconds - 1);
        double bottom = height - BOTTOM;
        double high = (BAND - GAP) / requestsMax;
        var p99 = new StringBuilder();
        var median = new StringBuilder();
        var succeeded = new StringBuilder();
        var failed = new StringBuilder();
        List<Change> changes = new ArrayList<>();
        boolean connected = false;
        for (int i = 0; i < samples.size(); i++) {
            Sample sample = samples.get(i);
            var load = sample.load();
            double x = width - step * (samples.size() - 1 - i);
            // There is no latency without a response.
            if (load.succeeded() > 0) {
                point(p99, connected, x, latency.applyAsDouble(load.p99Millis()));
                point(median, connected, x, latency.applyAsDouble(load.medianMillis()));
            }
            connected = load.succeeded() > 0;
            point(succeeded, i > 0, x, bottom - high * load.succeeded());
            if (load.failed() > 0) {
                point(failed, false, x, bottom);
                point(failed, true, x, bottom - Math.max(4, high * load.failed()));
            }
            if (!sample.change().isEmpty()) {
                changes.add(change(x, sample.change(), width, changes));
            }
        }
        List<PlotArea.Tick> ticks = List.of(
                tick(zero, 0),
                tick((zero + TOP) / 2.0, millisMax / 2),
                tick(TOP, millisMax),
                new PlotArea.Tick(PlotArea.fixed(bottom - high * rate), rate + "/s"));
        return new LoadChart(
                width,
                height,
                seconds,
                p99.toString(),
                median.toString(),
                succeeded.toString(),
                failed.toString(),
                ticks,
                changes);
    }

    /// The 90th percentile of the per-second p99s. Higher values are clipped, or one slow second would flatten the
    /// whole minute.
    private static double most(List<Sample> samples) {
        double[] sorted = samples.stream()
                .mapToDouble(sample -> sample.load().p99Millis())
                .sorted()
                .toArray();
        return sorted.length == 0 ? 0 : sorted[(sorted.length - 1) * 9 / 10];
    }

    private static double max(List<Sample> samples, ToDoubleFunction<Sample> value) {
        return samples.stream().mapToDouble(value).max().orElse(0);
    }

    /// Rounds up to 2, 4, 10, 20, 40, 100, and so on, so that the scale rarely jumps.
    private static double round(double millis) {
        double power = 1;
        while (power * 10 < millis) {
            power *= 10;
        }
        return power * (millis <= 2 * power ? 2 : millis <= 4 * power ? 4 : 10);
    }

    private static PlotArea.Tick tick(double y, double millis) {
        return new PlotArea.Tick(PlotArea.fixed(y), millis == 0 ? "0" : millis(millis));
    }

    static String millis(double millis) {
        String words = millis < 1000
                ? HumanFormat.micros(Math.round(millis * 1000))
                : String.format(Locale.ROOT, "%.1f s", millis / 1000);
        return words.replace(".0 ", " ");
    }

    private static void point(StringBuilder path, boolean connected, double x, double y) {
        path.append(connected ? 'L' : 'M').append(PlotArea.fixed(x)).append(' ').append(PlotArea.fixed(y));
    }
}
