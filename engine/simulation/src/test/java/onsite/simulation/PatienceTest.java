package onsite.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import onsite.simulation.run.PhaseReport;
import onsite.simulation.run.Simulation;
import org.junit.jupiter.api.Test;

/// What callers do about slow and failed calls. Expected numbers follow from simple arithmetic.
class PatienceTest {
    /// 1,000 requests a second call `db` from `api`, which takes no time itself.
    private static PhaseReport call(String call, String db) {
        return Simulation.run(Designs.read("""
                                load: {rate: 1000/s, arrivals: constant}
                                run: {warmup: 5s, duration: 20s}
                                entry: api
                                components:
                                  api: {servers: 9, service: 0s, calls: [{to: db%s}]}
                                  db: {servers: 9999, %s}
                                  replica: {servers: 9999, service: 5ms}
                                """.formatted(call, db))).whole();
    }

    @Test
    void retryHelpsAgainstRareErrors() {
        PhaseReport report = call(", retries: 1", "service: 1ms, errors: 50%");
        assertThat(report.all().errorRate()).isCloseTo(0.25, within(0.02));
        assertThat(report.component("db").arrivalRate()).isCloseTo(1500, within(30.0));
    }

    @Test
    void everyCallUsesAllItsRetries() {
        PhaseReport report = call(", retries: 20", "service: 1ms, errors: 100%");
        assertThat(report.component("db").arrivalRate()).isCloseTo(21_000, within(100.0));
    }

    @Test
    void budgetLimitsRetries() {
        PhaseReport report = call(", retries: 5, budget: 10%", "service: 1ms, errors: 100%");
        assertThat(report.component("db").arrivalRate()).isCloseTo(1100, within(5.0));
    }

    @Test
    void pauseDoublesAndJitterHalvesItOnAverage() {
        String call = ", retries: 2, backoff: 100ms, fallback: replica";
        String db = "service: 1ms, errors: 100%";
        assertThat(call(call, db).all().meanLatency().value()).isCloseTo(0.305, within(1e-9));
        assertThat(call(call + ", jitter: true", db).all().meanLatency().value())
                .isCloseTo(0.155, within(0.002));
    }

    @Test
    void workGoesOnAfterATimeout() {
        PhaseReport report = call(", timeout: 100ms", "service: 1s");
        assertThat(report.all().errorRate()).isEqualTo(1);
        assertThat(report.component("db").utilization()).isCloseTo(1000.0 / 9999, within(1e-3));
    }

    @Test
    void callersGoOnWithoutWhatTheyDontNeed() {
        PhaseReport report = call(", timeout: 100ms, required: false", "service: 1s");
        assertThat(report.all().errorRate()).isZero();
        assertThat(report.all().latency(99).value()).isCloseTo(0.1, within(1e-9));
    }

    /// It opens after 100 calls, and then lets one through every second.
    @Test
    void circuitBreakerSparesADeadComponent() {
        String call = ", breaker: {failures: 50%, calls: 100, pause: 1s}";
        PhaseReport dead = call(call, "service: 1ms, errors: 100%");
        assertThat(dead.component("db").arrivalRate()).isCloseTo(1, within(0.1));
        PhaseReport healthy = call(call, "service: 1ms, errors: 10%");
        assertThat(healthy.component("db").arrivalRate()).isCloseTo(1000, within(1.0));
    }

    @Test
    void writesPassTheCache() {
        String cache = "service: 1ms, hits: 100%, misses: [replica]";
        assertThat(call("", cache).component("replica").arrivalRate()).isZero();
        assertThat(call(", write: true", cache).component("replica").arrivalRate())
                .isCloseTo(1000, within(1.0));
    }

    @Test
    void replicaGetsWritesLater() {
        PhaseReport report = call("}, {to: replica, wait: false, delay: 2s", "service: 1ms");
        assertThat(report.all().latency(99).value()).isCloseTo(0.001, within(1e-9));
        assertThat(report.all().done(99)).isCloseTo(2.006, within(1e-9));
    }
}
