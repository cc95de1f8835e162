package onsite.app.study.progress;

import java.util.ArrayList;
import java.util.List;
import onsite.app.platform.html.PlotArea;
import onsite.app.platform.practice.RecallByInterval;

/// The forgetting curve: the share of cards recalled by days since the last review, beside the memory model's
/// prediction.
///
/// @param recalled the points of a polyline
/// @param foreseen likewise
public record ForgettingCurveChart(
        String recalled, String foreseen, List<PlotArea.Dot> dots, List<PlotArea.Tick> across, List<Row> rows) {
    /// @param days such as `4–7`
    public record Row(String days, int reviews, String recalled, String foreseen) {}

    public ForgettingCurveChart {
        dots = List.copyOf(dots);
        across = List.copyOf(across);
        rows = List.copyOf(rows);
    }

    static ForgettingCurveChart of(List<RecallByInterval> waits) {
        var recalled = new StringBuilder();
        var foreseen = new StringBuilder();
        List<PlotArea.Dot> dots = new ArrayList<>();
        List<PlotArea.Tick> across = new ArrayList<>();
        List<Row> rows = new ArrayList<>();
        for (int i = 0; i < waits.size(); i++) {
            RecallByInterval wait = waits.get(i);
            String x = PlotArea.fixed(PlotArea.LEFT + (PlotArea.RIGHT - PlotArea.LEFT) * (i + 0.5) / waits.size());
            double share = (double) wait.recalled() / wait.reviews();
            double chance = wait.foreseen() / wait.reviews();
            recalled.append(x).append(',').append(height(share)).append(' ');
            foreseen.append(x).append(',').append(height(chance)).append(' ');
            String days = days(wait);
            dots.add(new PlotArea.Dot(x, height(share), days + " days: " + percent(share) + " of " + wait.reviews()));
            across.add(new PlotArea.Tick(x, days));
            rows.add(new Row(days, wait.reviews(), percent(share), percent(chance)));
        }
        return new ForgettingCurveChart(
                recalled.toString().strip(), foreseen.toString().strip(), dots, across, rows);
    }

    private static String days(RecallByInterval wait) {
        if (wait.daysMost() == Integer.MAX_VALUE) {
            return "over " + (wait.daysLeast() - 1);
        }
        return wait.daysLeast() == wait.daysMost()
                ? String.valueOf(wait.daysLeast())
                : wait.daysLeast() + "–" + wait.daysMost();
    }

    private static String height(double share) {
        return PlotArea.fixed(PlotArea.BOTTOM - (PlotArea.BOTTOM - PlotArea.TOP) * share);
    }

    private static String percent(double share) {
        return Math.round(100 * share) + "%";
    }
}
