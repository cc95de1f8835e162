package onsite.judge.explain;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.LongUnaryOperator;
import onsite.exercise.ComplexityClass;
import onsite.judge.explain.HeapMeasurementSession.HeapUsage;
import onsite.judge.tests.TestCase;
import org.junit.jupiter.api.Test;

class MemoryComplexityFitTest {

    private static List<HeapUsage> weighed(LongUnaryOperator bytes) {
        var weighed = new ArrayList<HeapUsage>();
        for (int n = 500; n <= 8_000; n *= 2) {
            var test = new TestCase(TestCase.Kind.SCALE, "family n=" + n, n, "", "");
            weighed.add(new HeapUsage(test, bytes.applyAsLong(n), bytes.applyAsLong(n), 8L * n));
        }
        return weighed;
    }

    private static Optional<ComplexityClass> named(ComplexityClass expected, LongUnaryOperator bytes) {
        return MemoryComplexityFit.of(expected, List.of(weighed(bytes)), HeapUsage::allocated)
                .measured();
    }

    @Test
    void whatIsExpectedIsNamed() {
        assertThat(named(ComplexityClass.LINEAR, n -> 16 * n + 800)).contains(ComplexityClass.LINEAR);
        assertThat(named(ComplexityClass.QUADRATIC, n -> 8 * n * n)).contains(ComplexityClass.QUADRATIC);
    }

    /// @param bytes beside the input
    private static Optional<ComplexityClass> extra(ComplexityClass expected, LongUnaryOperator bytes) {
        return MemoryComplexityFit.ofExtra(expected, List.of(weighed(n -> 8 * n + bytes.applyAsLong(n))))
                .measured();
    }

    @Test
    void theInputIsNoExtraMemory() {
        assertThat(extra(ComplexityClass.CONSTANT, n -> 0)).contains(ComplexityClass.CONSTANT);
        assertThat(extra(ComplexityClass.LINEAR, n -> 1_024)).contains(ComplexityClass.CONSTANT);
    }

    @Test
    void aCopyOfTheInputIsExtraMemory() {
        assertThat(extra(ComplexityClass.CONSTANT, n -> 4 * n + 16)).contains(ComplexityClass.LINEAR);
    }

    @Test
    void aBitForEachElementIsNotConstant() {
        assertThat(extra(ComplexityClass.LINEAR, n -> n / 8)).isNotEqualTo(Optional.of(ComplexityClass.CONSTANT));
    }

    @Test
    void aTableWhereARowIsExpectedIsNamed() {
        assertThat(named(ComplexityClass.LINEAR, n -> 4 * n * n + 90 * n)).contains(ComplexityClass.QUADRATIC);
    }

    @Test
    void aRowWhereATableIsExpectedIsNamedOnceItIsLarge() {
        assertThat(named(ComplexityClass.QUADRATIC, n -> 400 * n)).contains(ComplexityClass.LINEAR);
        assertThat(named(ComplexityClass.QUADRATIC, n -> 16 * n)).isEmpty();
    }

    @Test
    void tablesThatDoubleAtOnceStillGrowLinearly() {
        assertThat(named(ComplexityClass.LINEAR, n -> 40 * Long.highestOneBit(3 * n) + 28 * n))
                .contains(ComplexityClass.LINEAR);
    }

    @Test
    void aConstantPartHidesNothing() {
        assertThat(named(ComplexityClass.LINEAR, n -> 2_000_000 + 100 * n)).contains(ComplexityClass.LINEAR);
        assertThat(named(ComplexityClass.QUADRATIC, n -> 50_000_000 + n * n)).contains(ComplexityClass.QUADRATIC);
    }

    @Test
    void whatIsAddedNeverContradicts() {
        assertThat(named(ComplexityClass.LINEAR, n -> 500_000_000 + 4 * n * n)).isEmpty();
    }

    @Test
    void aFactorOfLogNIsNeverHeldAgainstAnybody() {
        assertThat(named(ComplexityClass.LINEAR, n -> (long) (16 * n * Math.log((double) n))))
                .contains(ComplexityClass.LINEAR);
    }

    @Test
    void betweenTwoClassesNothingIsNamed() {
        assertThat(named(ComplexityClass.LINEAR, n -> (long) (60 * Math.pow((double) n, 1.5))))
                .isEmpty();
    }
}
