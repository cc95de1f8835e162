package onsite.app.systemdesign;

import java.util.List;
import onsite.app.drawing.DesignCanvas;

/// The view model of a design's result in one simulation.
///
/// @param tone `good`, `bad`, or empty if there was no objective to meet
/// @param headline such as `Objective missed`
/// @param summary in a sentence
public record SimulationResultView(
        String tone, String headline, String summary, ThroughputChart chart, DesignCanvas canvas, List<Row> rows) {

    /// @param predicted empty if nobody predicted it
    /// @param objective empty if there is none
    public record Row(String name, String predicted, String measured, String objective, boolean missed) {}

    public SimulationResultView {
        rows = List.copyOf(rows);
    }
}
