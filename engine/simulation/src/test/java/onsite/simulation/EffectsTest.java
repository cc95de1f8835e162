package onsite.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import onsite.simulation.run.ObjectiveViolation;
import onsite.simulation.run.Simulation;
import onsite.simulation.run.SimulationResult;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Work that mustn't happen twice. The provider needs more than 1 s for a share of 1/e of its calls.
class EffectsTest {
    private static final double LATE = Math.exp(-1);

    private static SimulationResult run(String objective, String fromApi, String fromPayments) {
        return Simulation.run(Designs.read("""
                load: {rate: 200/s}
                objective: {%s}
                run: {warmup: 10s, duration: 100s}
                entry: api
                components:
                  api: {servers: 100, service: constant 1ms, calls: [{to: payments, %s}]}
                  payments: {servers: 100, service: constant 1ms, calls: [{to: provider, %s}]}
                  provider: {servers: 10000, service: exponential 1s, effect: charge}
                  other: {servers: 10000, service: constant 10ms, effect: charge}
                  mail: {servers: 10000, service: constant 10ms, effect: email}
                """.formatted(objective, fromApi, fromPayments)));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # from the API                         | from payments                            | twice | unrecorded
            times: 1                               | times: 1                                 | 0     | 0
            times: 1                               | times: 3                                 | 0     | 0
            times: 1                               | timeout: 1s                              | 0     | 1
            wait: false                            | timeout: 1s                              | 0     | 1
            times: 1                               | timeout: 1s, retries: 1                  | 1     | 2
            times: 1                               | timeout: 1s, retries: 1, key: true       | 0     | 2
            times: 1                               | timeout: 1s, key: true, fallback: other  | 1     | 0
            times: 1                               | timeout: 1s, fallback: mail              | 0     | 0
            timeout: 1s, retries: 1                | times: 1                                 | 1     | 2
            timeout: 1s, retries: 1                | key: true                                | 0     | 2
            timeout: 1s, retries: 1, key: true     | times: 1                                 | 0     | 2
            key: true                              | timeout: 1s, retries: 1                  | 1     | 2
            """)
    @Tag("slow")
    void theCountsFollowFromHowManyCallsInARowAreLate(String fromApi, String fromPayments, int twice, int unrecorded) {
        var all = run("", fromApi, fromPayments).whole().all();

        assertShare(all.twice() / (all.sent() * 100), twice);
        assertShare(all.unrecorded() / (all.sent() * 100), unrecorded);
    }

    private static void assertShare(double measured, int lateCalls) {
        assertThat(measured)
                .isCloseTo(lateCalls == 0 ? 0 : Math.pow(LATE, lateCalls), within(lateCalls == 0 ? 0 : 0.015));
    }

    @Test
    void aSecondProviderHidesEveryErrorAndStillMissesTheObjective() {
        String fallback = "timeout: 1s, key: true, fallback: other";

        assertThat(run("", "times: 1", fallback).misses())
                .extracting(ObjectiveViolation::measure)
                .containsExactly(ObjectiveViolation.Measure.TWICE);
        assertThat(run("twice: 50%", "times: 1", fallback).meetsObjectives()).isTrue();
    }
}
