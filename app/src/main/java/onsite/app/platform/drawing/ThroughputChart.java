package onsite.app.platform.drawing;

import java.util.List;
import java.util.stream.Stream;
import onsite.app.platform.html.PlotArea;
import onsite.systemdesign.estimates.Quantity;
import onsite.systemdesign.faults.SimulationOutcome;

/// A line chart of the requests per second that succeeded during a simulation, beside those that were sent and failed.
///
/// @param served and `sent` and `failed` are SVG paths; the last two are empty if there's nothing to show
/// @param event the x coordinate of the injected event; empty if there is none
public record ThroughputChart(
        int width,
        int height,
        String served,
        String sent,
        String failed,
        String event,
        List<PlotArea.Tick> ticks,
        List<PlotArea.Tick> times) {
    private static final int WIDTH = 320;
    private static final int HEIGHT = 220;
    private static final int LEFT = 64;
    private static final int TOP = 28;
    private static final int BOTTOM = 28;
    private static final double ZERO = HEIGHT - BOTTOM;

    /// Requests per second, in each interval.
    private record Rates(List<Double> served, List<Double> sent, List<Double> failed) {}

    public static ThroughputChart of(SimulationOutcome outcome) {
        boolean hasFailures = outcome.failed().stream().anyMatch(rate -> rate > 0);
        var rates = new Rates(outcome.served(), outcome.sent(), hasFailures ? outcome.failed() : List.of());
        return of(outcome.load(), rates, outcome.seconds(), outcome.event());
    }

    /// @param load requests per second that clients sent
    /// @param served successful requests per second, in each interval
    /// @param seconds the length of each interval
    /// @param event seconds until something happened; negative if nothing did
    public static ThroughputChart of(double load, List<Double> served, List<Double> seconds, double event) {
        return of(load, new Rates(served, List.of(), List.of()), seconds, event);
    }

    private static ThroughputChart of(double load, Rates rates, List<Double> seconds, double event) {
        double total = seconds.stream().mapToDouble(each -> each).sum();
        double most = Stream.of(rates.served(), rates.sent(), rates.failed())
                .flatMap(List::stream)
                .mapToDouble(each -> each)
                .max()
                .orElse(1);
        double high = (ZERO - TOP) / (1.1 * Math.max(load, most));
        return new ThroughputChart(
                WIDTH,
                HEIGHT,
                path(rates.served(), seconds, high),
                path(rates.sent(), seconds, high),
                path(rates.failed(), seconds, high),
                event < 0 ? "" : PlotArea.fixed(LEFT + (WIDTH - LEFT) / total * event),
                List.of(
                        new PlotArea.Tick(PlotArea.fixed(ZERO), "0"),
                        new PlotArea.Tick(PlotArea.fixed(ZERO - high * load), shortened(load) + "/s")),
                List.of(
                        new PlotArea.Tick(String.valueOf(LEFT), "0"),
                        new PlotArea.Tick(PlotArea.fixed(WIDTH), Math.round(total) + " s")));
    }

    /// @param high pixels for one request per second
    private static String path(List<Double> rates, List<Double> seconds, double high) {
        double total = seconds.stream().mapToDouble(each -> each).sum();
        double wide = (WIDTH - LEFT) / total;
        var path = new StringBuilder();
        double time = 0;
        for (int i = 0; i < rates.size(); i++) {
            // Skip the sliver between a regular interval and the event, which has too few requests.
            if (i > 0 && seconds.get(i) < total / 200) {
                continue;
            }
            path.append(i == 0 ? 'M' : 'L')
                    .append(PlotArea.fixed(LEFT + wide * (time + seconds.get(i) / 2)))
                    .append(' ')
                    .append(PlotArea.fixed(ZERO - high * rates.get(i)));
            time += seconds.get(i);
        }
        return path.toString();
    }

    /// Fits left of the axis: `6,290`, `629K`, `6.29M`.
    private static String shortened(double load) {
        if (load < 99_500) {
            return Quantity.of(Math.rint(load / 10) * 10).toString();
        }
        long thousands = Math.round(load / 1_000);
        return thousands < 1_000
                ? thousands + "K"
                : Quantity.of(1_000.0 * thousands).toString();
    }
}
