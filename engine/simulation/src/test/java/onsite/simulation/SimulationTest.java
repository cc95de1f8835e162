package onsite.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import onsite.simulation.run.Simulation;
import onsite.simulation.run.SimulationResult;
import org.junit.jupiter.api.Test;

class SimulationTest {
    @Test
    void sameSeedGivesTheSameResult() {
        String yaml = """
                load: {rate: 900/s}
                run: {warmup: 1s, duration: 10s, seed: 7}
                entry: api
                components:
                  api: {servers: 10, service: exponential 10ms, calls: [{to: cache}]}
                  cache: {servers: 1, service: constant 0.2ms, hits: 0.9, misses: [{to: db}]}
                  db: {servers: 4, service: lognormal 25ms 1.0}
                """;
        SimulationResult one = Simulation.run(Designs.read(yaml));
        SimulationResult two = Simulation.run(Designs.read(yaml));
        SimulationResult other = Simulation.run(Designs.read(yaml.replace("seed: 7", "seed: 8")));
        assertThat(one.whole().all().meanLatency()).isEqualTo(two.whole().all().meanLatency());
        assertThat(one.whole().all().meanLatency())
                .isNotEqualTo(other.whole().all().meanLatency());
    }

    /// Without randomness, everything can be calculated by hand.
    @Test
    void callsHappenInOrderOrSideBySide() {
        SimulationResult run = Simulation.run(Designs.read("""
                                load: {rate: 1/s, arrivals: constant}
                                run: {warmup: 0s, duration: 100s}
                                entry: api
                                components:
                                  api:
                                    servers: 1
                                    service: constant 10ms
                                    calls:
                                      - {to: slow, parallel: true}
                                      - {to: fast}
                                      - {to: fast, times: 3}
                                      - {to: slow, wait: false}
                                  slow: {servers: 9, service: constant 100ms}
                                  fast: {servers: 9, service: constant 1ms}
                                """));
        assertThat(run.whole().all().latency(50).value()).isCloseTo(0.113, within(1e-9));
        assertThat(run.whole().all().done(50)).isCloseTo(0.213, within(1e-9));
        assertThat(run.whole().component("fast").throughput()).isCloseTo(4, within(0.05));
    }

    private static SimulationResult load(String load, String more) {
        return Simulation.run(Designs.read("""
                        load: {%s}
                        run: {warmup: 0s, duration: 120s}
                        entry: api
                        components: {api: {servers: 100, service: exponential 10ms}}
                        %s
                        """.formatted(load, more)));
    }

    @Test
    void loadFollowsTheTimeOfDay() {
        SimulationResult run = load("rate: 100/s, peak: 900/s, period: 120s", "");
        assertThat(run.whole().all().sent()).isCloseTo(500, within(15.0));
        assertThat(run.between(58, 62).all().sent()).isCloseTo(900, within(60.0));
        assertThat(run.between(0, 4).all().sent()).isCloseTo(102, within(25.0));
    }

    @Test
    void burstsComeAtTheEndOfEachInterval() {
        SimulationResult run = load("rate: 100/s, burst: {rate: 1000/s, every: 60s, lasts: 6s}", "");
        assertThat(run.between(0, 54).all().sent()).isCloseTo(100, within(6.0));
        assertThat(run.between(114, 120).all().sent()).isCloseTo(1000, within(60.0));
    }

    @Test
    void usersWaitForAnswers() {
        SimulationResult run = load("users: 100, think: constant 990ms", "");
        assertThat(run.whole().all().throughput()).isCloseTo(100, within(1.0));
    }

    @Test
    void eventsEnd() {
        SimulationResult run = load("rate: 500/s", """
                        events:
                          - {at: 30s, lasts: 30s, load: 3x}
                          - {at: 90s, lasts: 10s, component: api, set: {errors: 100%}}
                        """);
        assertThat(run.phases()).hasSize(5);
        assertThat(run.phases().get(1).all().sent()).isCloseTo(1500, within(40.0));
        assertThat(run.phases().get(2).all().sent()).isCloseTo(500, within(25.0));
        // Some were already past it.
        assertThat(run.phases().get(3).all().errorRate()).isGreaterThan(0.99);
        assertThat(run.phases().get(4).all().errorRate()).isZero();
    }

    @Test
    void runStopsWhenAMillionRequestsWait() {
        SimulationResult run = load("rate: 100000/s", "");
        assertThat(run.stopped()).isTrue();
        assertThat(run.meetsObjectives()).isFalse();
        // 90,000 more requests a second arrive than the servers can handle.
        assertThat(run.whole().to()).isCloseTo(1e6 / 90_000, within(0.1));
    }

    @Test
    void serversCountOnlyWhileTheyExist() {
        SimulationResult run = load("rate: 5000/s", "events: [{at: 60s, component: api, set: {servers: 200}}]");
        assertThat(run.between(0, 60).component("api").utilization()).isCloseTo(0.5, within(0.01));
        assertThat(run.between(60, 120).component("api").utilization()).isCloseTo(0.25, within(0.01));
        assertThat(run.whole().component("api").utilization()).isCloseTo(1 / 3.0, within(0.01));
    }
}
