package onsite.systemdesign.faults;

import static onsite.systemdesign.Facts.ceiling;
import static onsite.systemdesign.Facts.fact;
import static onsite.systemdesign.Facts.headline;
import static org.assertj.core.api.Assertions.assertThat;

import onsite.coach.memory.Rating;
import onsite.exercise.interview.Grade;
import onsite.exercise.interview.Level;
import onsite.simulation.design.OfferedLoad;
import onsite.systemdesign.Candidate;
import onsite.systemdesign.DeepDiveQuestion;
import onsite.systemdesign.DesignInterview;
import onsite.systemdesign.MetricFormat;
import onsite.systemdesign.ReferenceDesign;
import onsite.systemdesign.ScaleParameters;
import onsite.systemdesign.drawing.DiagramEditor;
import onsite.systemdesign.grading.DesignMeasurement;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// A fault that ends, in an interview whose calls have an effect.
@Tag("slow")
class DoubleChargeTest {
    private static final DesignInterview PAYMENTS = Candidate.interview("payment-processing");
    private static final ScaleParameters SCALE = PAYMENTS.scale(Level.JUNIOR);
    private static final DeepDiveQuestion SLOW = PAYMENTS.dive("slow-provider").orElseThrow();

    private static String design(String waits, String blocking, String calls) {
        return """
                components:
                  api: {kind: service, machines: 3, calls: [db, {to: workers, for: pay, wait: %s}]}
                  workers: {kind: worker, machines: 5, blocking: %s, calls: [%s]}
                  db: {kind: database, machines: 2}
                  bank: {kind: external}
                  other: {kind: external}
                """.formatted(waits, blocking, calls);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            false | false | {to: bank, timeout: 10s, retries: 2, key: true}         | the p99 was
            false | false | bank, other                                             | the p99 was
            false | false | {to: bank, timeout: 5s, retries: 2}                     | took effect twice
            false | false | {to: bank, timeout: 5s, key: true, fallback: other}     | took effect twice
            false | false | {to: bank, timeout: 2s}                                 | was lost or piled up
            false | true  | bank, other                                             | was lost or piled up
            true  | false | {to: bank, timeout: 10s, retries: 2, key: true}         | of requests failed
            """)
    void onlyPatientWorkersThatChargeOnceSurviveASlowProvider(
            String waits, String blocking, String calls, String result) {
        CandidateDesign drawing = ReferenceDesign.read(design(waits, blocking, calls), PAYMENTS, SCALE);

        SimulationOutcome outcome = new DesignSimulator(PAYMENTS, SCALE, drawing).run(SLOW);

        assertThat(MetricFormat.clause(outcome, PAYMENTS.objectives(SLOW), SCALE))
                .contains(result);
        assertThat(outcome.survives(PAYMENTS.objectives(SLOW), SCALE)).isEqualTo(result.equals("the p99 was"));
    }

    private static Candidate retriesWithoutAKey() {
        return new Candidate("payment-processing")
                .draws(design("false", "false", "{to: bank, timeout: 1s, retries: 2}"));
    }

    @Test
    void doubleChargesAtPeakRuleOutAYesAlthoughNothingFails() {
        DesignMeasurement result = retriesWithoutAKey().agrees().at(30).ends();

        assertThat(fact(result, "Repeated effects").value()).isEqualTo("Seen");
        assertThat(ceiling(result)).contains(Grade.NO);
        assertThat(headline(result)).isEqualTo("Your design can do the same work twice.");
    }

    @Test
    void aKeyThatMayBeInTheWordsIsLeftToTheGrader() {
        DesignMeasurement result = retriesWithoutAKey()
                .says("Each charge carries an idempotency key.")
                .agrees()
                .runsFaults()
                .at(30)
                .ends();

        assertThat(fact(result, "Repeated effects").assumed()).isTrue();
        assertThat(result.measured().rulesOutYes()).isFalse();
    }

    @Test
    void aReadMayBeRetriedAndSentToAReplica() {
        DesignInterview pipeline = Candidate.interview("event-pipeline");
        ScaleParameters scale = pipeline.scale(Level.JUNIOR);
        String text = pipeline.reference()
                        .text()
                        .replace(
                                "calls: [counts]",
                                "calls: [{to: counts, timeout: 11ms, retries: 1, fallback: replica}]")
                + "  replica: {kind: database, machines: 2}";
        CandidateDesign drawing = ReferenceDesign.read(text, pipeline, scale);

        SimulationOutcome peak = new DesignSimulator(pipeline, scale, drawing).peak();

        assertThat(peak.busy().get("replica")).isPositive();
        assertThat(peak.twice()).isZero();
        assertThat(drawing.unmet()).isEmpty();
    }

    @Test
    void anOtherwiseSoundDesignThatChargesTwiceGetsNoYes() {
        DesignMeasurement result = new Candidate("payment-processing")
                .prepares()
                .draws(PAYMENTS.flawed().getFirst().text())
                .agrees()
                .runsFaults()
                .at(30)
                .ends();

        assertThat(fact(result, "Repeated effects").assumed()).isFalse();
        assertThat(ceiling(result)).contains(Grade.NO);
        assertThat(result.rating()).isEqualTo(Rating.AGAIN);
    }

    @ParameterizedTest
    @CsvSource({"other, true", "again, false"})
    void aSecondProviderLosesTheFaultEvenIfNoRunIsSlowEnoughToReachIt(String fallback, boolean loses) {
        String text =
                design("false", "false", "{to: bank, timeout: 10s, retries: 2, key: true, fallback: " + fallback + "}")
                        + "  again: {kind: worker, machines: 2, calls: [{to: bank, key: true}]}";

        assertThat(ReferenceDesign.read(text, PAYMENTS, SCALE).unmet(SLOW.id()).isPresent())
                .isEqualTo(loses);
    }

    @Test
    void anOutboxChargesEachPaymentOnceAndAPartMayBeCalledPaymentsApi() {
        String outbox = """
                components:
                  api: {kind: service, machines: 3, calls: [db]}
                  db: {kind: database, machines: 2, calls: [{to: queue, wait: false}]}
                  queue: {kind: queue, machines: 2, calls: [{to: workers, wait: false}]}
                  workers: {kind: worker, machines: 5, calls: [{to: bank, timeout: 10s, retries: 2, key: true}, db]}
                  bank: {kind: external}
                """;
        CandidateDesign drawing =
                ReferenceDesign.read(DiagramEditor.rename(outbox, "api", "Payments API"), PAYMENTS, SCALE);
        SimulationOutcome outcome = new DesignSimulator(PAYMENTS, SCALE, drawing).run(SLOW);
        assertThat(drawing.unmet()).isEmpty();
        assertThat(OfferedLoad.of(drawing.architecture()).rate("bank"))
                .isEqualTo(PAYMENTS.rates(SCALE).get("pay"));
        assertThat(outcome.survives(PAYMENTS.objectives(SLOW), SCALE)).isTrue();
        assertThat(outcome.busy()).containsKey("Payments API");
    }
}
