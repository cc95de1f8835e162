package onsite.app.exercises.systems;

import static org.assertj.core.api.Assertions.assertThat;

import onsite.systems.run.LoadGenerator;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LoadCalibratorTest {
    @ParameterizedTest
    @CsvSource({"1000, 5000, 100", "50, 5000, 50", "1000, 95, 50", "100, 30, 20", "100, 0, 10"})
    void halvesTheRateUntilTheMachineKeepsUp(int wanted, int capacity, int found) {
        var calibrator = new LoadCalibrator(wanted);
        calibrator.observe(new LoadGenerator.Second(3, 0, 900, 950)); // the clients are cold
        for (int second = 0; second < 10 && !calibrator.isFound(); second++) {
            double millis = calibrator.rate() > capacity ? 400 : 3;
            calibrator.observe(new LoadGenerator.Second(Math.min(capacity, calibrator.rate()), 0, millis, millis));
        }
        assertThat(calibrator.isFound()).isTrue();
        assertThat(calibrator.rate()).isEqualTo(found);
        assertThat(calibrator.rate() % LiveSystemView.RATE_STEP)
                .as("the slider can show it")
                .isZero();
        assertThat(calibrator.isLowered()).isEqualTo(capacity < 100);
    }
}
