package onsite.bench.systems;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class SimulationModelTest {
    @Test
    void aRequestWaitsWhenItDoesNotNeedACore() {
        // Without the 0.4 ms on a core, the median wait is 0.6 ms and the 99th percentile 1.6 ms.
        assertThat(file(new SimulationModel.Kind("read", 1, 0.4, 1, 2)))
                .contains("read: {servers: 1000, service: lognormal 0.656ms 0.42,")
                .contains("calls: [{to: cores, times: 20}]");
    }

    @Test
    void workBeyondTheMedianHappensInParallel() {
        assertThat(file(new SimulationModel.Kind("read", 1, 1.4, 1, 2)))
                .contains("{to: cores, times: 45}, {to: cores, times: 25, wait: false}");
    }

    private static String file(SimulationModel.Kind kind) {
        return new SimulationModel(List.of(kind), 2).file(100);
    }
}
