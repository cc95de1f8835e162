package onsite.bench.systems;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class OutageExperimentTest {
    private static final long SECOND = 1_000_000_000;

    private static OutageExperiment.Call call(int second, boolean succeeded) {
        return new OutageExperiment.Call(second * SECOND, second * SECOND, succeeded, true);
    }

    private static String normalAgain(OutageExperiment.Call... calls) {
        return OutageExperiment.normalAgain(List.of(calls), 60 * SECOND);
    }

    @Test
    void aSystemIsNormalAfterItsLastFailure() {
        assertThat(normalAgain(call(30, true), call(75, true))).isEqualTo("never failed");
        assertThat(normalAgain(call(30, false), call(75, true))).isEqualTo("at once");
        assertThat(normalAgain(call(61, true), call(62, false), call(75, true))).startsWith("after 2");
        assertThat(normalAgain(call(74, false), call(75, true))).contains("not again");
    }
}
