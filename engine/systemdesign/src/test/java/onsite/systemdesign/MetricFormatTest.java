package onsite.systemdesign;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import onsite.systemdesign.faults.SimulationOutcome;
import org.junit.jupiter.api.Test;

class MetricFormatTest {
    @Test
    void aDelayThatCannotBeMeasuredSaysWhy() {
        var outcome = new SimulationOutcome(
                1, 100, 0, 1, Double.POSITIVE_INFINITY, "db", 200, Map.of(), List.of(), List.of(), 1, 0);
        assertThat(MetricFormat.measured(outcome, DeepDiveQuestion.Measure.FRESHNESS))
                .isEqualTo("unknown, because work was lost or piled up");
    }
}
