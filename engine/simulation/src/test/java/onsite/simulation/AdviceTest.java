package onsite.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import onsite.simulation.advice.Bottleneck;
import onsite.simulation.advice.CapacityHeadroom;
import onsite.simulation.advice.SuggestedFix;
import onsite.simulation.run.Simulation;
import onsite.simulation.run.SimulationResult;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class AdviceTest {
    private static SimulationResult failure(String name) throws IOException {
        return Simulation.run(Designs.read(Files.readString(Path.of("../../content/failures", name + ".yaml"))));
    }

    private static String bottleneck(String failure) throws IOException {
        return Bottleneck.of(failure(failure)).component().name();
    }

    @Test
    void bottleneckIsWhereTheTroubleStarts() throws IOException {
        assertThat(bottleneck("retry-storm")).isEqualTo("db");
        assertThat(bottleneck("timeout-cascade")).isEqualTo("recommendations");
        assertThat(bottleneck("dead-server")).isEqualTo("four");
        assertThat(bottleneck("celebrity")).isEqualTo("workers");
    }

    @Test
    @Tag("slow")
    void onlyWhatHelpsIsChanged() throws IOException {
        assertThat(SuggestedFix.find(failure("celebrity"))
                        .map(SuggestedFix::changes)
                        .orElseThrow())
                .singleElement()
                .asString()
                .matches("workers: [67]\\d servers instead of 8");
        assertThat(SuggestedFix.find(failure("cache-stampede"))
                        .map(SuggestedFix::changes)
                        .orElseThrow())
                .singleElement()
                .asString()
                .startsWith("coalesce: true for cache,");
        assertThat(SuggestedFix.find(failure("dead-server"))).isEmpty();
    }

    /// 1,100 requests a second that take 10 ms each keep 11 servers busy all the time, and the next
    /// component behind them needs more, too.
    @Test
    void severalBottlenecksGrowTogether() {
        SimulationResult run = Simulation.run(Designs.read("""
                                load: {rate: 1100/s}
                                run: {warmup: 5s, duration: 60s}
                                entry: api
                                objective: {p99: 200ms}
                                components:
                                  api: {servers: 10, service: constant 10ms, calls: [db]}
                                  db: {servers: 5, service: constant 10ms}
                                """));
        Optional<SuggestedFix> remedy = SuggestedFix.find(run);
        assertThat(remedy.orElseThrow().run().meetsObjectives()).isTrue();
        assertThat(remedy.orElseThrow().changes())
                .containsExactlyInAnyOrder("api: 12 servers instead of 10", "db: 12 servers instead of 5");
    }

    private static SimulationResult run(String design) {
        return Simulation.run(Designs.read("run: {warmup: 2s, duration: 30s}\nentry: api\n" + design));
    }

    /// Its own work would let the API take 20 times the load, but it also waits for the database.
    @Test
    void aServerThatWaitsIsFullWhenItSaysSo() {
        String design = """
                load: {rate: %.0f/s}
                components:
                  api: {servers: 20, blocking: true, service: constant 1ms, calls: [db]}
                  db: {servers: 100, service: exponential 9ms}
                """;
        CapacityHeadroom headroom =
                CapacityHeadroom.of(run(design.formatted(1000.0))).orElseThrow();
        assertThat(headroom.component()).isEqualTo("api");
        assertThat(run(design.formatted(1000 * headroom.factor()))
                        .whole()
                        .component("api")
                        .utilization())
                .isGreaterThan(0.97);
        assertThat(run(design.formatted(850 * headroom.factor()))
                        .whole()
                        .component("api")
                        .utilization())
                .isLessThan(0.95);
    }

    @Test
    void adviceFitsTheBudgetOrIsNotGiven() {
        String design = """
                load: {rate: 3000/s}
                objective: {p99: 200ms}
                budget: $%d
                components:
                  api: {kind: service, machines: 1, calls: [db]}
                  db: {kind: database, machines: 2}
                """;
        assertThat(SuggestedFix.find(run(design.formatted(2100)))
                        .map(SuggestedFix::changes)
                        .orElseThrow())
                .containsExactly("api: 8 servers instead of 4", "db: 32 servers instead of 64");
        assertThat(SuggestedFix.find(run(design.formatted(1100)))).isEmpty();
    }

    @Test
    void aChoiceIsOnlyMadeByItsKindOfRequest() {
        SimulationResult run = run("""
                        requests: {read: {rate: 1000/s}, write: {rate: 10/s}}
                        components:
                          api: {kind: service, machines: 2, choose: [{to: a, for: write}, {to: b, for: write}]}
                          a: {kind: database, machines: 1}
                          b: {kind: database, machines: 1}
                        """);
        assertThat(run.whole().component("a").arrivalRate()).isBetween(3.0, 7.0);
    }

    @Test
    void idleServersSaveMoney() {
        String design = """
                load: {rate: 1000/s}
                run: {warmup: 5s, duration: 60s}
                entry: api
                objective: {p99: 200ms}
                budget: $%d
                components:
                  api: {kind: service, servers: 40, service: exponential 5ms, calls: [db]}
                  db: {kind: database, machines: 5, service: exponential 10ms}
                """;
        SimulationResult run = Simulation.run(Designs.read(design.formatted(3000)));
        assertThat(run.meetsObjectives()).isFalse();
        assertThat(SuggestedFix.find(run).map(SuggestedFix::changes).orElseThrow())
                .containsExactly("db: 32 servers instead of 160");
        assertThat(SuggestedFix.find(Simulation.run(Designs.read(design.formatted(500)))))
                .isEmpty();
    }
}
