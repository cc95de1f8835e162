package onsite.judge.explain;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import onsite.exercise.ComplexityClass;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Curves of a known class with noise: what a machine that others use too adds to a time.
class ComplexityCurveFitTest {
    private static final int CURVES = 2_000;

    /// A measured curve.
    ///
    /// @param largestMicros time at the largest size
    private record Curve(List<ComplexitySample> points, double largestMicros) {}

    /// @param noise standard deviation of the logarithm of each time
    /// @param drift exponent that caches and garbage collectors add
    private static Curve curve(ComplexityClass growth, Random random, Random noises, double noise, double drift) {
        boolean exponential = growth == ComplexityClass.EXPONENTIAL;
        int count = 4 + random.nextInt(4);
        double first = exponential ? 8 + random.nextInt(6) : 200 << random.nextInt(6);
        double largest = exponential ? first + 2 * (count - 1) : first * (1 << (count - 1));
        double largestMicros = Math.exp(Math.log(2_000) + random.nextDouble() * Math.log(500));
        var points = new ArrayList<ComplexitySample>();
        for (int i = 0; i < count; i++) {
            double n = exponential ? first + 2 * i : first * (1 << i);
            double log = Math.log(largestMicros)
                    + growth.logOfSteps(n)
                    - growth.logOfSteps(largest)
                    + drift * Math.log(n / largest)
                    + noise * noises.nextGaussian();
            double overhead = 3 + 10 * noises.nextDouble();
            points.add(new ComplexitySample((long) n, Math.round(Math.exp(log) + overhead)));
        }
        return new Curve(points, largestMicros);
    }

    private enum Outcome {
        RIGHT,
        NOT_CLEAR,
        WRONG
    }

    private static Map<Outcome, Integer> outcomes(
            ComplexityClass growth, ComplexityClass expected, double noise, double drift) {
        Map<Outcome, Integer> outcomes = new EnumMap<>(Outcome.class);
        var random = new Random(
                31L * growth.notation().hashCode() + expected.notation().hashCode());
        for (int i = 0; i < CURVES; i++) {
            Curve curve = curve(growth, random, random, noise, drift);
            Optional<ComplexityClass> measured = ComplexityCurveFit.of(
                            expected,
                            curve.points(),
                            growth == expected
                                    ? ComplexityCurveFit.Evidence.REPEATED
                                    : ComplexityCurveFit.Evidence.TOO_SLOW)
                    .measured();
            Outcome outcome =
                    measured.isEmpty() ? Outcome.NOT_CLEAR : measured.get() == growth ? Outcome.RIGHT : Outcome.WRONG;
            outcomes.merge(outcome, 1, Integer::sum);
        }
        return outcomes;
    }

    private static double share(Map<Outcome, Integer> outcomes, Outcome outcome) {
        return (double) outcomes.getOrDefault(outcome, 0) / CURVES;
    }

    @Test
    void everyClassIsNamedWhenItIsTheExpectedOne() {
        for (ComplexityClass growth : ComplexityClass.values()) {
            Map<Outcome, Integer> outcomes = outcomes(growth, growth, 0.12, 0);
            report("expected", growth, growth, outcomes);

            assertThat(share(outcomes, Outcome.WRONG)).as("%s", growth).isZero();
            assertThat(share(outcomes, Outcome.RIGHT)).as("%s", growth).isGreaterThan(0.4);
        }
    }

    /// Recorded microseconds of a memoized Longest Common Subsequence in Python.
    @ParameterizedTest
    @CsvSource({"656,3544,15627,85943", "1105,4568,23528,120304", "1969,7960,37638,132851", "1098,5115,25393,163671"})
    void memoizedRecursionIsQuadraticDespiteCacheMisses(long first, long second, long third, long fourth) {
        List<ComplexitySample> times = List.of(
                new ComplexitySample(45, first),
                new ComplexitySample(90, second),
                new ComplexitySample(180, third),
                new ComplexitySample(360, fourth));

        assertThat(ComplexityCurveFit.of(ComplexityClass.QUADRATIC, times, ComplexityCurveFit.Evidence.REPEATED)
                        .measured())
                .contains(ComplexityClass.QUADRATIC);
        assertThat(ComplexityCurveFit.of(ComplexityClass.QUADRATIC, times, ComplexityCurveFit.Evidence.TOO_SLOW)
                        .measured())
                .contains(ComplexityClass.QUADRATIC);
    }

    @Tag("long")
    @Test
    void rightSolutionsAreNeverAccusedOnNoisyMachinesWithCaches() {
        for (ComplexityClass growth : ComplexityClass.values()) {
            for (double noise : new double[] {0.05, 0.15, 0.3, 0.6}) {
                for (double drift : new double[] {-0.3, 0, 0.3, 0.4}) {
                    assertThat(accused(growth, growth, noise, drift, ComplexityCurveFit.Evidence.REPEATED))
                            .as("%s with noise %s and drift %s", growth, noise, drift)
                            .isZero();
                    assertThat(accused(growth, growth, noise, drift, ComplexityCurveFit.Evidence.ONCE))
                            .isZero();
                }
            }
        }
    }

    private static int accused(
            ComplexityClass growth,
            ComplexityClass expected,
            double noise,
            double drift,
            ComplexityCurveFit.Evidence evidence) {
        var random = new Random(17L * growth.notation().hashCode() + Math.round(100 * noise));
        int accused = 0;
        for (int i = 0; i < CURVES; i++) {
            long shape = random.nextLong();
            boolean first = isAccused(growth, expected, shape, random, noise, drift, evidence);
            boolean second = isAccused(growth, expected, shape, random, noise, drift, evidence);
            accused += first && second ? 1 : 0; // the meter asks a second process
        }
        return accused;
    }

    private static boolean isAccused(
            ComplexityClass growth,
            ComplexityClass expected,
            long shape,
            Random noises,
            double noise,
            double drift,
            ComplexityCurveFit.Evidence evidence) {
        Curve curve = curve(growth, new Random(shape), noises, noise, drift);
        return ComplexityCurveFit.of(expected, curve.points(), evidence).isSlowerThan(expected);
    }

    @Test
    void aFactorOfLogNIsNeverHeldAgainstAnybody() {
        assertThat(accused(
                        ComplexityClass.LINEARITHMIC,
                        ComplexityClass.LINEAR,
                        0.15,
                        0.2,
                        ComplexityCurveFit.Evidence.REPEATED))
                .isZero();
        assertThat(accused(
                        ComplexityClass.QUADRATIC_LOG,
                        ComplexityClass.QUADRATIC,
                        0.15,
                        0.2,
                        ComplexityCurveFit.Evidence.REPEATED))
                .isZero();
        assertThat(accused(
                        ComplexityClass.LOGARITHMIC,
                        ComplexityClass.CONSTANT,
                        0.15,
                        0.2,
                        ComplexityCurveFit.Evidence.REPEATED))
                .isZero();
    }

    @Test
    @Tag("slow")
    void slowerClassesAreNamedOrLeftOpenAndFasterOnesAreNoReproach() {
        Set<ComplexityClass> plain = EnumSet.of(
                ComplexityClass.LINEAR, ComplexityClass.QUADRATIC, ComplexityClass.CUBIC, ComplexityClass.EXPONENTIAL);
        for (ComplexityClass expected : ComplexityClass.values()) {
            for (ComplexityClass growth : plain) {
                if (isSlowerByMoreThanLogN(growth, expected)) {
                    Map<Outcome, Integer> outcomes = outcomes(growth, expected, 0.12, 0);
                    report("slower", growth, expected, outcomes);

                    assertThat(share(outcomes, Outcome.RIGHT))
                            .as("%s where %s is asked for", growth, expected)
                            .isGreaterThan(0.2);
                    assertThat(share(outcomes, Outcome.WRONG))
                            .as("%s where %s is asked for", growth, expected)
                            .isLessThan(0.02);
                } else if (growth.compareTo(expected) < 0) {
                    assertThat(accused(growth, expected, 0.12, 0.3, ComplexityCurveFit.Evidence.REPEATED))
                            .isZero();
                }
            }
        }
    }

    private static boolean isSlowerByMoreThanLogN(ComplexityClass growth, ComplexityClass expected) {
        return growth.logOfSteps(1e6) - expected.logOfSteps(1e6) > Math.log(1e3);
    }

    @Test
    void tooFewOrTooShortTimesAreNotClear() {
        List<ComplexitySample> few = List.of(
                new ComplexitySample(1_000, 5_000),
                new ComplexitySample(2_000, 20_000),
                new ComplexitySample(4_000, 80_000));
        List<ComplexitySample> brief = new ArrayList<>();
        for (int i = 0; i < 6; i++) {
            brief.add(new ComplexitySample(1_000L << i, 1L << i));
        }

        assertThat(ComplexityCurveFit.of(ComplexityClass.LINEAR, few, ComplexityCurveFit.Evidence.REPEATED)
                        .measured())
                .isEmpty();
        assertThat(ComplexityCurveFit.of(ComplexityClass.LINEAR, brief, ComplexityCurveFit.Evidence.REPEATED)
                        .measured())
                .isEmpty();
        assertThat(ComplexityCurveFit.of(ComplexityClass.LINEAR, List.of(), ComplexityCurveFit.Evidence.ONCE)
                        .measured())
                .isEmpty();
    }

    private static void report(
            String kind, ComplexityClass growth, ComplexityClass expected, Map<Outcome, Integer> outcomes) {
        System.out.printf(
                Locale.ROOT,
                "curves %-8s %-9s asked %-9s right %5.1f %%, not clear %5.1f %%, wrong %5.2f %%%n",
                kind,
                growth.notation(),
                expected.notation(),
                100 * share(outcomes, Outcome.RIGHT),
                100 * share(outcomes, Outcome.NOT_CLEAR),
                100 * share(outcomes, Outcome.WRONG));
    }
}
