package onsite.app.platform.submissions;

import java.util.ArrayList;
import java.util.List;
import onsite.app.platform.web.PlotArea;
import onsite.exercise.Judgement.CaseResult;
import onsite.exercise.text.HumanFormat;

/// A bar chart of each test's CPU time, in execution order.
///
/// @param width of the SVG
/// @param slowest the slowest time, formatted
public record TestTimesChart(int width, List<Bar> bars, String slowest, List<Row> rows) {
    static final int HEIGHT = 40;
    private static final int WIDTH = 640;
    private static final double BAR_MAX = 12;

    /// @param tone its CSS color class
    public record Bar(String x, String y, String width, String height, String tone, String title) {}

    public record Row(String name, VerdictBadge verdict, String time) {}

    public TestTimesChart {
        bars = List.copyOf(bars);
        rows = List.copyOf(rows);
    }

    static TestTimesChart of(List<CaseResult> cases) {
        long slowest = Math.max(
                1, cases.stream().mapToLong(CaseResult::cpuMicros).max().orElse(1));
        double step = Math.min(BAR_MAX, (double) WIDTH / Math.max(1, cases.size()));
        List<Bar> bars = new ArrayList<>();
        List<Row> rows = new ArrayList<>();
        for (int i = 0; i < cases.size(); i++) {
            CaseResult test = cases.get(i);
            VerdictBadge sign = VerdictBadge.of(test.verdict());
            String time = HumanFormat.micros(test.cpuMicros());
            double height = Math.max(2, (HEIGHT - 2.0) * test.cpuMicros() / slowest);
            bars.add(new Bar(
                    PlotArea.fixed(i * step),
                    PlotArea.fixed(HEIGHT - height),
                    PlotArea.fixed(Math.max(1, step * 0.75)),
                    PlotArea.fixed(height),
                    sign.tone(),
                    test.name() + ": " + sign.label() + ", " + time));
            rows.add(new Row(test.name(), sign, time));
        }
        return new TestTimesChart((int) Math.ceil(step * cases.size()), bars, HumanFormat.micros(slowest), rows);
    }
}
