package onsite.app.systemdesign;

import java.util.List;
import onsite.app.web.PlotArea;
import onsite.design.Quantity;
import onsite.design.SimulationOutcome;

/// A line chart of successful requests per second during a simulation.
///
/// @param event the x coordinate of the injected event; empty if there is none
public record ThroughputChart(
        int width, int height, String served, String event, List<PlotArea.Tick> ticks, List<PlotArea.Tick> times) {
    private static final int WIDTH = 320;
    private static final int HEIGHT = 220;
    private static final int LEFT = 64;
    private static final int TOP = 28;
    private static final int BOTTOM = 28;

    static ThroughputChart of(SimulationOutcome outcome) {
        double total = outcome.seconds().stream().mapToDouble(each -> each).sum();
        double most = Math.max(
                outcome.load(),
                outcome.served().stream().mapToDouble(each -> each).max().orElse(1));
        double zero = HEIGHT - BOTTOM;
        double high = (zero - TOP) / (1.1 * most);
        double wide = (WIDTH - LEFT) / total;
        var path = new StringBuilder();
        double time = 0;
        for (int i = 0; i < outcome.served().size(); i++) {
            double y = zero - high * outcome.served().get(i);
            // Skip the sliver between a regular interval and the event, which has too few requests.
            if (i > 0 && outcome.seconds().get(i) < total / 200) {
                continue;
            }
            path.append(i == 0 ? 'M' : 'L')
                    .append(PlotArea.fixed(
                            LEFT + wide * (time + outcome.seconds().get(i) / 2)))
                    .append(' ')
                    .append(PlotArea.fixed(y));
            time += outcome.seconds().get(i);
        }
        return new ThroughputChart(
                WIDTH,
                HEIGHT,
                path.toString(),
                outcome.event() < 0 ? "" : PlotArea.fixed(LEFT + wide * outcome.event()),
                List.of(
                        new PlotArea.Tick(PlotArea.fixed(zero), "0"),
                        new PlotArea.Tick(
                                PlotArea.fixed(zero - high * outcome.load()),
                                Quantity.of(Math.rint(outcome.load() / 10) * 10) + "/s")),
                List.of(
                        new PlotArea.Tick(String.valueOf(LEFT), "0"),
                        new PlotArea.Tick(PlotArea.fixed(WIDTH), Math.round(total) + " s")));
    }
}
