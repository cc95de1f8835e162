package onsite.judge;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import onsite.exercise.ComplexityClass;
import onsite.exercise.Judgement.MeasuredComplexity;
import onsite.judge.explain.TimedOutComplexityMeter;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class QuadraticTimeCheckTest {
    @ParameterizedTest
    @CsvSource({
        "cache.delete(cache.keys().next().value);, true",
        "const [oldest] = bucket; bucket.delete(oldest);, true",
        "queue.remove(0);, true",
        "const [first] = nums;, false",
        "seen.delete(nums[i]);, false"
    })
    void usualCallsThatTheLibraryMakesSlowAreLeftToTheLimit(String code, boolean exempt) {
        assertThat(QuadraticTimeCheck.mayBeSlowedByLibrary(code)).isEqualTo(exempt);
    }

    @ParameterizedTest
    @CsvSource({
        "QUADRATIC, 1.98, true",
        "CUBIC, 2.9, true",
        "QUADRATIC, 1.7, false",
        "LINEAR, 1.6, false",
        ", 2.0, false"
    })
    void onlyClearlyQuadraticGrowthIsRejected(ComplexityClass measured, double exponent, boolean rejected) {
        var growth = new MeasuredComplexity(ComplexityClass.LINEAR, Optional.ofNullable(measured), exponent, List.of());

        assertThat(QuadraticTimeCheck.isQuadratic(growth)).isEqualTo(rejected);
    }

    /// Microseconds at sizes that double, and at four times the last one.
    @ParameterizedTest
    @CsvSource({
        "2900 5353 17171 62427 927157, true", // a linear part and a quadratic one
        "3000 6000 12000 24000 900000, false", // linear, with one long garbage collection
        "800 1600 5000 17000 215000, false", // a balanced tree on a busy machine
        "3000 6000 17000 50000 420000, false" // linear, with more and more cache misses
    })
    void theSmallestSizeDoesNotHideQuadraticGrowth(String times, boolean rejected) {
        var sizes = List.of(3_125, 6_250, 12_500, 25_000, 100_000).iterator();
        var growth = new MeasuredComplexity(ComplexityClass.LINEAR, Optional.empty(), 0, List.of());
        long micros = 0;
        for (String each : times.split(" ", -1)) {
            micros = Long.parseLong(each);
            growth = TimedOutComplexityMeter.with(growth, sizes.next(), micros);
        }

        assertThat(QuadraticTimeCheck.isQuadratic(growth)).isFalse();
        assertThat(QuadraticTimeCheck.ifQuadratic(growth, 100_000, micros).isPresent())
                .isEqualTo(rejected);
    }
}
