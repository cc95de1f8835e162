package onsite.judge.explain;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import onsite.exercise.ComplexityClass;
import onsite.exercise.Judgement.ComplexityClaim;
import onsite.exercise.Judgement.ComplexityClaim.Outcome;
import onsite.judge.explain.ComplexityCurveFit.Evidence;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/// Statements about curves whose class is known.
class ComplexityClaimCheckTest {
    private static final int CURVES = 500;

    /// Five sizes, as most packages have them; the largest takes 200 ms.
    private static List<ComplexitySample> curve(ComplexityClass growth, Random random, double noise, double drift) {
        boolean exponential = growth == ComplexityClass.EXPONENTIAL;
        double smallest = growth == ComplexityClass.CUBIC ? 50 : 1_000;
        double largest = exponential ? 20 : 16 * smallest;
        var samples = new ArrayList<ComplexitySample>();
        for (int i = 0; i < 5; i++) {
            double n = exponential ? 12 + 2 * i : smallest * (1 << i);
            double log = Math.log(200_000)
                    + growth.logOfSteps(n)
                    - growth.logOfSteps(largest)
                    + drift * Math.log(n / largest)
                    + noise * random.nextGaussian();
            samples.add(new ComplexitySample((long) n, Math.round(Math.exp(log)) + 3));
        }
        return samples;
    }

    private static List<ComplexitySample> exact(ComplexityClass growth) {
        return curve(growth, new Random(1), 0, 0);
    }

    private static ComplexityClaim check(
            ComplexityClass stated, List<List<ComplexitySample>> curves, Evidence evidence) {
        return ComplexityClaimCheck.check(stated, new ComplexityCurves(curves, evidence));
    }

    private static ComplexityClaim check(ComplexityClass stated, ComplexityClass truth) {
        return check(stated, List.of(exact(truth)), Evidence.REPEATED);
    }

    @ParameterizedTest
    @EnumSource(ComplexityClass.class)
    void whatIsTrueIsConfirmed(ComplexityClass truth) {
        assertThat(check(truth, truth).outcome()).isEqualTo(Outcome.CONFIRMED);
    }

    @ParameterizedTest
    @CsvSource({
        "n, n^2, n^2",
        "n log n, n^2, n^2",
        "log n, n, n",
        "1, n, n",
        "n, n^3, n^3",
        "n^2, n^3, n^3",
        "n^2, n, n",
        "n^3, n^2, n^2",
        "n^3, n, n",
        "n^2 log n, n, n",
        "2^n, n, n",
        "2^n, n^2, n^2",
        "n, 1, 1",
    })
    void whatIsCertainlyFalseIsRefuted(String stated, String truth, String instead) {
        ComplexityClaim found = check(
                ComplexityClass.of(stated).orElseThrow(),
                ComplexityClass.of(truth).orElseThrow());

        assertThat(found.outcome()).isEqualTo(Outcome.REFUTED);
        assertThat(found.others()).contains(ComplexityClass.of(instead).orElseThrow());
    }

    @ParameterizedTest
    @CsvSource({"n, n log n", "n log n, n", "n^2, n^2 log n", "n^2 log n, n^2", "1, log n", "log n, 1"})
    void neighborsThatTheseSizesDoNotTellApartAreNamedToEachOther(String stated, String other) {
        for (String truth : List.of(stated, other)) {
            ComplexityClaim found = check(
                    ComplexityClass.of(stated).orElseThrow(),
                    ComplexityClass.of(truth).orElseThrow());

            assertThat(found.outcome()).as("%s of %s", stated, truth).isEqualTo(Outcome.CONFIRMED);
            assertThat(found.others()).contains(ComplexityClass.of(other).orElseThrow());
        }
    }

    @Test
    void whatLiesBetweenTwoClassesIsNotClear() {
        var between = new ArrayList<ComplexitySample>();
        for (int i = 0; i < 5; i++) {
            between.add(new ComplexitySample(1_000L << i, Math.round(1_000 * Math.pow(2, 1.5 * i))));
        }

        for (ComplexityClass stated : List.of(ComplexityClass.LINEAR, ComplexityClass.QUADRATIC)) {
            assertThat(check(stated, List.of(between), Evidence.REPEATED).outcome())
                    .isEqualTo(Outcome.NOT_CLEAR);
        }
    }

    @Test
    void tooLittleIsNotClear() {
        List<ComplexitySample> few = exact(ComplexityClass.QUADRATIC).subList(0, 3);
        List<ComplexitySample> brief = new ArrayList<>();
        for (int i = 0; i < 5; i++) {
            brief.add(new ComplexitySample(1_000L << i, 1L << i));
        }

        for (List<ComplexitySample> curve : List.of(few, brief, List.<ComplexitySample>of())) {
            for (ComplexityClass stated :
                    List.of(ComplexityClass.LINEAR, ComplexityClass.LINEARITHMIC, ComplexityClass.LOGARITHMIC)) {
                assertThat(check(stated, List.of(curve), Evidence.REPEATED).outcome())
                        .isEqualTo(Outcome.NOT_CLEAR);
            }
        }
    }

    @Test
    void oneColdRunNeverRefutesByItsTimes() {
        for (ComplexityClass stated : List.of(ComplexityClass.LINEAR, ComplexityClass.LINEARITHMIC)) {
            assertThat(check(stated, List.of(exact(ComplexityClass.QUADRATIC)), Evidence.ONCE)
                            .outcome())
                    .isEqualTo(Outcome.NOT_CLEAR);
        }
    }

    @Test
    void whatNoProcessorCouldDoIsRefutedEvenByOneColdRun() {
        List<ComplexitySample> quick = List.of(new ComplexitySample(100_000, 400), new ComplexitySample(200_000, 900));
        List<ComplexitySample> small = List.of(new ComplexitySample(100, 400), new ComplexitySample(200, 900));

        assertThat(check(ComplexityClass.QUADRATIC, List.of(quick), Evidence.ONCE)
                        .outcome())
                .isEqualTo(Outcome.REFUTED);
        assertThat(check(ComplexityClass.EXPONENTIAL, List.of(quick), Evidence.ONCE)
                        .outcome())
                .isEqualTo(Outcome.REFUTED);
        for (ComplexityClass stated : List.of(ComplexityClass.LINEAR, ComplexityClass.LINEARITHMIC)) {
            assertThat(check(stated, List.of(quick), Evidence.ONCE).outcome()).isEqualTo(Outcome.NOT_CLEAR);
        }
        // another family may be what makes it slow
        assertThat(check(ComplexityClass.QUADRATIC, List.of(quick, small), Evidence.ONCE)
                        .outcome())
                .isEqualTo(Outcome.NOT_CLEAR);
    }

    @Test
    void theSlowestFamilyCounts() {
        List<List<ComplexitySample>> both = List.of(exact(ComplexityClass.QUADRATIC), exact(ComplexityClass.LINEAR));

        assertThat(check(ComplexityClass.QUADRATIC, both, Evidence.REPEATED).outcome())
                .isEqualTo(Outcome.CONFIRMED);
        assertThat(check(ComplexityClass.LINEAR, both, Evidence.REPEATED).outcome())
                .isEqualTo(Outcome.REFUTED);
        assertThat(check(ComplexityClass.CUBIC, both, Evidence.REPEATED).outcome())
                .isEqualTo(Outcome.REFUTED);
    }

    @Tag("long")
    @Test
    void truthIsNeverRefutedOnNoisyMachinesWithCaches() {
        for (ComplexityClass truth : ComplexityClass.values()) {
            for (double noise : new double[] {0.05, 0.15, 0.3, 0.6}) {
                for (double drift : new double[] {-0.3, 0, 0.3, 0.4}) {
                    assertThat(refutedTwice(truth, truth, noise, drift))
                            .as("%s with noise %s and drift %s", truth, noise, drift)
                            .isZero();
                }
            }
        }
    }

    /// The meter asks a second process before it refutes.
    private static int refutedTwice(ComplexityClass stated, ComplexityClass truth, double noise, double drift) {
        var random = new Random(Math.round(100 * noise) + truth.notation().hashCode());
        int refuted = 0;
        for (int i = 0; i < CURVES; i++) {
            refuted += refuted(stated, truth, random, noise, drift) ? 1 : 0;
        }
        return refuted;
    }

    private static boolean refuted(
            ComplexityClass stated, ComplexityClass truth, Random random, double noise, double drift) {
        for (int process = 0; process < 2; process++) {
            List<ComplexitySample> curve = curve(truth, random, noise, drift);
            ComplexityClaim found = check(stated, List.of(curve), Evidence.REPEATED);
            if (found.outcome() != Outcome.REFUTED) {
                return false;
            }
        }
        return true;
    }

    @Tag("long")
    @Test
    void onAQuietMachineMostStatementsAreDecided() {
        for (ComplexityClass stated : ComplexityClass.values()) {
            for (ComplexityClass truth : ComplexityClass.values()) {
                var random = new Random(
                        31L * stated.notation().hashCode() + truth.notation().hashCode());
                Map<Outcome, Integer> outcomes = new EnumMap<>(Outcome.class);
                for (int i = 0; i < CURVES; i++) {
                    List<ComplexitySample> curve = curve(truth, random, 0.08, 0.05);
                    outcomes.merge(
                            check(stated, List.of(curve), Evidence.REPEATED).outcome(), 1, Integer::sum);
                }
                System.out.printf(
                        Locale.ROOT, "stated %-9s truth %-9s %s%n", stated.notation(), truth.notation(), outcomes);
                if (stated == truth) {
                    assertThat(outcomes.getOrDefault(Outcome.CONFIRMED, 0))
                            .as("%s is true", stated)
                            .isGreaterThan(CURVES * 9 / 10);
                } else if (truth.logOfSteps(16_000) - stated.logOfSteps(16_000) > 8
                        && truth != ComplexityClass.EXPONENTIAL) {
                    assertThat(outcomes.getOrDefault(Outcome.REFUTED, 0))
                            .as("%s stated of %s", stated, truth)
                            .isGreaterThan(CURVES * 8 / 10);
                }
            }
        }
    }
}
