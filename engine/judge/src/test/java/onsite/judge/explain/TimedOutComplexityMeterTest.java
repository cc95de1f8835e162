package onsite.judge.explain;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import onsite.exercise.ComplexityClass;
import onsite.exercise.Judgement.MeasuredComplexity;
import onsite.exercise.Judgement.MeasuredComplexity.Point;
import org.junit.jupiter.api.Test;

class TimedOutComplexityMeterTest {

    @Test
    void theTestThatTookLongCorrectsWhatColdCodeSeemedToShow() {
        var cold = new MeasuredComplexity(
                ComplexityClass.LINEAR,
                Optional.of(ComplexityClass.LINEAR),
                1.55,
                List.of(
                        new Point(1_562, 2_900),
                        new Point(3_124, 6_500),
                        new Point(6_248, 19_000),
                        new Point(12_496, 67_000),
                        new Point(24_992, 200_000)));

        assertThat(TimedOutComplexityMeter.with(cold, 100_000, 3_000_000).isAsExpected())
                .isFalse();
        assertThat(TimedOutComplexityMeter.with(cold, 100_000, 1_000_000).isAsExpected())
                .isTrue();
    }
}
