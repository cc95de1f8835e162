package onsite.app.platform.drawing;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.JsonProcessingException;
import java.util.List;
import onsite.app.platform.text.Json;
import onsite.systemdesign.faults.SimulationOutcome;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ThroughputChartTest {
    @ParameterizedTest
    @CsvSource({"901, 900/s", "629170, 629K/s", "999800, 1M/s", "12345678, 12.3M/s"})
    void aLargeLoadHasAShortLabel(double load, String label) {
        assertThat(ThroughputChart.of(load, List.of(load), List.of(1.0), -1)
                        .ticks()
                        .getLast()
                        .label())
                .isEqualTo(label);
    }

    private static SimulationOutcome stored(String more) throws JsonProcessingException {
        return Json.MAPPER.readValue("""
                {"event": 1, "load": 1000, "errors": 0.9, "latency": 1, "freshness": 0, "bottleneck": "web",
                 "capacity": 100, "busy": {}, "served": [100, 100], "seconds": [1, 1], "cost": 1, "twice": 0
                """ + more + "}", SimulationOutcome.class);
    }

    @Test
    void aFailingSpikeShowsThoughTheSuccessesStayFlat() throws JsonProcessingException {
        ThroughputChart chart = ThroughputChart.of(stored(", \"sent\": [100, 1000], \"failed\": [0, 900]"));
        assertThat(chart.served()).isEqualTo("M128.0 177.1L256.0 177.1");
        assertThat(chart.sent()).isEqualTo("M128.0 177.1L256.0 42.9");
        assertThat(chart.failed()).isEqualTo("M128.0 192.0L256.0 57.8");
    }

    @Test
    void anOutcomeWithoutItsFailuresShowsItsSuccesses() throws JsonProcessingException {
        ThroughputChart chart = ThroughputChart.of(stored(", \"sent\": [], \"failed\": []"));
        assertThat(chart.served()).isNotEmpty();
        assertThat(chart.sent() + chart.failed()).isEmpty();
    }
}
