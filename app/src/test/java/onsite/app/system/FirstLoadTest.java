package onsite.app.system;

import static org.assertj.core.api.Assertions.assertThat;

import onsite.systems.run.Load;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FirstLoadTest {
    @ParameterizedTest
    @CsvSource({"1000, 5000, 100", "50, 5000, 50", "1000, 95, 50", "100, 30, 20", "100, 0, 10"})
    void halvesTheRateUntilTheMachineKeepsUp(int wanted, int capacity, int found) {
        var first = new FirstLoad(wanted);
        first.observe(new Load.Second(3, 0, 900, 950)); // the clients are cold
        for (int second = 0; second < 10 && !first.isFound(); second++) {
            double millis = first.rate() > capacity ? 400 : 3;
            first.observe(new Load.Second(Math.min(capacity, first.rate()), 0, millis, millis));
        }
        assertThat(first.isFound()).isTrue();
        assertThat(first.rate()).isEqualTo(found);
        assertThat(first.rate() % LiveView.RATE_STEP)
                .as("the slider can show it")
                .isZero();
        assertThat(first.isLowered()).isEqualTo(capacity < 100);
    }
}
