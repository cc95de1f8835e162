package onsite.app.exercises.systemdesign;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import onsite.simulation.advice.Bottleneck;
import onsite.simulation.advice.SuggestedFix;
import onsite.simulation.design.ArchitectureFile;
import onsite.simulation.run.Simulation;
import onsite.simulation.run.SimulationResult;
import org.junit.jupiter.api.Test;

class SimulationResultSentencesTest {
    private static final String SLOW_PAYMENTS = """
            requests:
              orders: {rate: 400/s, objective: {p99: 300ms}}
              payments: {rate: 40/s}
            components:
              api: {kind: pool, servers: 30, blocking: true, calls: [{to: db, for: orders}, {to: psp, for: payments}]}
              db: {kind: database, machines: 1}
              psp: {kind: external, servers: 1000, service: exponential 100ms}
            events: [{at: 5s, component: psp, set: {service: exponential 3s}}]
            """;

    private static SimulationResult run(String design) {
        String text = "run: {warmup: 2s, duration: 20s}\nentry: api\n" + design;
        return Simulation.run(ArchitectureFile.read(text, (_, _) -> {}).orElseThrow());
    }

    private static SimulationResult run(int rate, String api, String other) {
        return run("""
                load: {rate: %d/s}
                objective: {p99: 300ms, errors: 0.5%%}
                components:
                  api: {kind: service, machines: 1, %s}
                  other: {%s}
                """.formatted(rate, api, other));
    }

    private static String findings(SimulationResult run) {
        return String.join(" ", SimulationResultSentences.of(run, Bottleneck.of(run)));
    }

    private static List<String> changes(SimulationResult run) {
        return SuggestedFix.find(run).orElseThrow().changes();
    }

    /// 30 servers of 20 ms serve 1,500 requests a second.
    @Test
    void partsBehindABalancerAreOnlyFullTogether() {
        SimulationResult run = run("""
                        load: {rate: 600/s}
                        components:
                          api: {kind: service, machines: 2, balance: [{to: big}, {to: small}]}
                          big: {servers: 24, service: exponential 20ms}
                          small: {servers: 6, service: exponential 20ms}
                        """);
        assertThat(findings(run))
                .matches("big and small fill up first: together, .* would max out at 2\\.[456] times the load\\.");
    }

    @Test
    void slowCallsOnTheirWayAreNoBacklog() {
        assertThat(run(SLOW_PAYMENTS.replace("30,", "1000,")).meetsObjectives()).isTrue();
        assertThat(changes(run(SLOW_PAYMENTS)))
                .singleElement()
                .asString()
                .matches("api: 1[2-6]\\d servers instead of 30");
    }

    @Test
    void callsThatOutlastTheRunStillMissTheObjective() {
        assertThat(run(40, "calls: [other]", "servers: 9000, service: constant 60s")
                        .misses())
                .isNotEmpty();
    }

    @Test
    void aSlowPartWithRoomIsNoBottleneck() {
        assertThat(findings(run(200, "calls: [other]", "servers: 1000, service: constant 400ms")))
                .endsWith("Slow requests spend the most time at other: 400 ms a call on average.")
                .doesNotContain("Bottleneck");
        assertThat(findings(run(20, "calls: [{to: other, times: 30}]", "servers: 100, service: constant 20ms")))
                .endsWith("at other: 30 calls in a row, at 20 ms each on average.");
    }

    @Test
    void aTightTimeoutIsNamedAndLoosened() {
        SimulationResult run =
                run(400, "calls: [{to: other, timeout: 30ms}]", "servers: 24, service: exponential 20ms");
        assertThat(findings(run))
                .containsPattern("2\\d.*% of the calls to other took longer than their timeout")
                .doesNotContain("Bottleneck");
        assertThat(changes(run)).containsExactly("a timeout of 300 ms for calls to other");
    }

    @Test
    void requestsThatFailedAreNotCalledFinished() {
        SimulationResult run = run("""
                        load: {rate: 100/s, timeout: 5s}
                        components:
                          api: {servers: 5, service: constant 10ms}
                        events: [{at: 5s, component: api, set: {servers: 0}}]
                        """);
        assertThat(findings(run)).contains("of requests failed").doesNotContain("finished");
    }

    @Test
    void aLostPartThatNobodyNeedsIsNoBottleneck() {
        SimulationResult run = run("""
                        load: {rate: 100/s}
                        components:
                          api: {kind: service, machines: 1, calls: [{to: ads, timeout: 50ms, required: false}]}
                          ads: {kind: service, machines: 1}
                        events: [{at: 5s, component: ads, set: {machines: 0}}]
                        """);
        assertThat(findings(run)).isEqualTo("The design copes while ads has no servers left.");
    }

    @Test
    void aFlakyPartGetsRetries() {
        assertThat(changes(run(300, "calls: [other]", "servers: 100, service: constant 40ms, errors: 3%")))
                .containsExactly("retries: 2 for calls to other, if they're safe to repeat");
    }

    @Test
    void aLongerQueueComesBeforeMoreMachines() {
        SimulationResult run = run(1500, "queue: 2, calls: [other]", "kind: database, machines: 1");
        assertThat(findings(run)).endsWith("failed, because its queue was full.");
        assertThat(changes(run)).singleElement().asString().startsWith("queue: 100 for api,");
    }

    /// 40 requests a second of 400 ms keep 16 servers busy all the time.
    @Test
    void adviceLeavesRoomEvenIfAShortRunGetsByWithout() {
        for (int seed = 1; seed <= 5; seed++) {
            SimulationResult run = run(
                    40, "calls: [{to: other, wait: false}]", "kind: worker, machines: 2, service: exponential 400ms");
            assertThat(changes(Simulation.run(run.architecture().withSeed(seed))))
                    .containsExactly("other: 20 servers instead of 8");
        }
    }

    @Test
    void oneServerIsSingular() {
        SimulationResult run = run("""
                        load: {rate: 100/s}
                        budget: $400
                        components:
                          api: {kind: cache, machines: 6, hits: 1}
                        """);
        assertThat(changes(run)).containsExactly("api: 1 server instead of 6");
    }
}
