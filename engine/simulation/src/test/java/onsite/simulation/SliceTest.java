package onsite.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;
import static org.assertj.core.api.Assertions.withinPercentage;

import java.util.ArrayList;
import java.util.List;
import onsite.simulation.design.Architecture;
import onsite.simulation.design.ArchitectureFile;
import onsite.simulation.run.PhaseReport;
import onsite.simulation.run.Simulation;
import onsite.simulation.run.SimulationResult;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SliceTest {
    /// The rare uploads have only eight servers, which a slice can't divide.
    private static final String DESIGN = """
            requests:
              read: {rate: 20000/s, timeout: 1s, retries: RETRIES}
              upload: {rate: 1000/s}
            run: {warmup: 1s, duration: 12s}
            entry: api
            components:
              api:
                {servers: 400, service: exponential 2ms, queue: 4000, blocking: true,
                 calls: [{to: cache, for: read}, {to: encoder, for: upload, wait: false}]}
              cache: {servers: 6, service: exponential 0.2ms, hits: 0.9, misses: [db]}
              db: {servers: 25, service: exponential 10ms, queue: 250}
              encoder: {servers: 8, service: exponential 6ms}
            events: [{at: 2s, EVENT}]
            """;

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            steady load            | 0 | load: 1x
            a cold cache           | 0 | component: cache, set: {hits: 0.5}
            a retry storm          | 2 | component: db, set: {servers: 16}
            blocked servers        | 0 | component: db, set: {servers: 5000, service: exponential 300ms}
            a backlog              | 0 | component: encoder, add: 6000
            an outage that ends    | 0 | lasts: 4s, component: encoder, set: {servers: 0}
            twice the reads        | 0 | load: 2x, for: read
            twice the uploads      | 0 | load: 2x, for: upload
            """)
    @Tag("slow")
    void aSliceAgreesWithTheWhole(String scenario, String retries, String event) {
        Architecture design = Designs.read(DESIGN.replace("RETRIES", retries).replace("EVENT", event));
        SimulationResult whole = Simulation.run(design);
        SimulationResult slice = Simulation.run(design.withSlice(0.1));
        PhaseReport expected = whole.between(3, 12);
        PhaseReport measured = slice.between(3, 12);

        assertThat(slice.events()).isLessThan(whole.events() / 5);
        assertThat(slice.meetsObjectives()).as(scenario).isEqualTo(whole.meetsObjectives());
        assertThat(measured.all().throughput()).isCloseTo(expected.all().throughput(), withinPercentage(5));
        assertThat(measured.all().errorRate()).isCloseTo(expected.all().errorRate(), within(0.03));
        assertThat(measured.all().latency(99).value())
                .isCloseTo(expected.all().latency(99).value(), withinPercentage(25));
        assertThat(measured.request("upload").done(99))
                .isCloseTo(expected.request("upload").done(99), withinPercentage(25));
        for (String name : design.components().keySet()) {
            assertThat(measured.component(name).utilization())
                    .as(name)
                    .isCloseTo(expected.component(name).utilization(), within(0.08));
        }
    }

    @Test
    void aSliceRunsMillionsOfRequestsASecond() {
        SimulationResult run = Simulation.run(Designs.read("""
                load: {rate: 5000000/s}
                run: {warmup: 1s, duration: 200s, slice: 0.01%}
                entry: api
                components:
                  api: {kind: service, machines: 5000}
                """));

        assertThat(run.whole().all().throughput()).isCloseTo(5e6, withinPercentage(2));
        assertThat(run.whole().component("api").utilization()).isCloseTo(0.5, within(0.02));
    }

    @Test
    void aLoadThatDependsOnTheResponsesCantBeSliced() {
        List<String> mistakes = new ArrayList<>();
        ArchitectureFile.read(
                "{load: {users: 9}, run: {slice: 1%}, entry: a, components: {a: {kind: service, machines: 1}}}",
                (_, sentence) -> mistakes.add(sentence));

        assertThat(mistakes).singleElement().asString().contains("a slice needs a steady rate");
    }
}
