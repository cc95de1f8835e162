package onsite.app.exercises.systemdesign;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import onsite.app.Ran;
import onsite.app.platform.text.Terminal;
import onsite.app.platform.text.TerminalColors;
import onsite.simulation.design.Architecture;
import onsite.simulation.design.ArchitectureFile;
import onsite.simulation.run.Simulation;
import onsite.simulation.run.SimulationResult;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("slow")
class SimulateCommandTest {
    private static final String DESIGN = """
            load: {rate: 900/s, arrivals: poisson}
            run: {warmup: 1s, duration: 20s, seed: 1}
            components:
              api:   {servers: 10, service: exponential 10ms, queue: 1000, calls: [{to: cache}]}
              cache: {servers: 1, service: constant 0.2ms, hits: 0.9, misses: [{to: db}]}
              db:    {servers: 4, service: lognormal 25ms 1.0}
            entry: api
            """;

    @TempDir
    private Path folder;

    private Ran simulate(String design, String... options) throws IOException {
        Path file = Files.writeString(folder.resolve("design.yaml"), design);
        List<String> words = new ArrayList<>(List.of("design", "simulate"));
        words.addAll(List.of(options));
        words.add(file.toString());
        return Ran.of(Map.of(), folder, folder, Clock.systemUTC(), _ -> 0, words.toArray(String[]::new));
    }

    @Test
    void scriptsGetOneObject() throws IOException {
        Ran ran = simulate(DESIGN, "--json");
        JsonNode all = new ObjectMapper().readTree(ran.out());

        assertThat(ran.out()).hasLineCount(1);
        assertThat(all.path("throughput").asDouble()).isBetween(850.0, 950.0);
        assertThat(all.path("errorRate").asDouble()).isZero();
        assertThat(all.path("latencySeconds").fieldNames()).toIterable().startsWith("mean", "p50", "p95", "p99");
        JsonNode api = all.path("components").path("api");
        assertThat(api.fieldNames())
                .toIterable()
                .containsExactly("utilization", "meanWaitSeconds", "meanSojournSeconds", "rejected", "theory");
        assertThat(api.path("theory").path("meanWaitSeconds").asDouble()).isBetween(6e-3, 7e-3);
        assertThat(all.path("components").path("db").path("theory").isNull()).isTrue();
        assertThat(ran.exit()).isZero();
    }

    @Test
    void verdictComesFirstAndFits() throws IOException {
        Ran ran = simulate(DESIGN.replace("900/s", "600/s"));
        assertThat(ran.out()).startsWith("Keeps up with the load\napi fills up first: it's 6");
        assertThat(ran.out().lines()).allSatisfy(line -> assertThat(line).hasSizeLessThanOrEqualTo(Terminal.WIDTH));
        assertThat(ran.exit()).isZero();
    }

    @Test
    void explanationNamesAChangeThatWorks() throws IOException {
        String design = """
                objective: {p99: 500ms}
                budget: $5000
                events: [{at: 5s, component: cache, set: {hits: 0}}]
                """
                + DESIGN.replace("db:    {servers: 4,", "db: {kind: database, servers: 32,")
                        .replace("lognormal 25ms 1.0", "exponential 50ms, queue: 300")
                        .replace("10,", "20,");
        Ran ran = simulate(design, "--explain");
        assertThat(ran.out())
                .startsWith("Objective missed\nFrom 0:05 to 0:20, ")
                .contains("Bottleneck: db. It gets 887/s, but can only serve 640/s.")
                .contains("A change that helps:\n  db: 64 servers instead of 32\n");
        assertThat(ran.exit()).isEqualTo(1);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "exponential 10ms | exponential\u00a0 10ms",
                "exponential 10ms | Exponential 10\u202fms",
                "servers: 10, | servers:\u00a010,",
                "queue: 1000 | queue: 1 000",
                "hits: 0.9 | hits: \"0,9\"",
                "900/s | 900/sec",
                "900/s | 900 QPS",
                "900/s | 900 req/s",
                "{to: db} | {to: db, wait: True}",
                "{to: db} | {to: db, required: yes}"
            })
    void otherSpellingsMeanTheSame(String usual, String other) throws IOException {
        assertThat(simulate(DESIGN.replace(usual, other), "--json").out())
                .isNotEmpty()
                .isEqualTo(simulate(DESIGN, "--json").out());
    }

    @Test
    void aDotThatMayMarkThousandsIsAQuestion() throws IOException {
        Ran ran = simulate(DESIGN.replace("900/s", "1.000/s"));

        assertThat(ran.err()).contains(":1: Does 1.000 mean 1,000 or 1? Write 1000 or 1");
        assertThat(ran.exit()).isEqualTo(2);
    }

    @Test
    void aRunThatStopsInTheWarmUpSaysSo() throws IOException {
        String design = """
                load: {rate: 100000/s}
                entry: a
                components:
                  a: {servers: 1000, service: constant 1ms, calls: [b]}
                  b: {servers: 1, service: constant 1s}
                """;

        assertThat(simulate(design).out())
                .contains("The run stopped 5 seconds into the warm-up,")
                .doesNotContain(":-");
    }

    @Test
    void everyMistakeHasItsLine() throws IOException {
        Ran ran = simulate(DESIGN.replace("900/s", "900").replace("to: db", "to: dbb"));
        assertThat(ran.err().lines())
                .hasSize(2)
                .first()
                .asString()
                .endsWith("design.yaml:1: '900' has no unit: write a rate such as 900/s");
        assertThat(ran.out()).isEmpty();
        assertThat(ran.exit()).isEqualTo(2);
    }

    @Test
    void colorsDontChangeTheWords() throws IOException {
        Architecture design = ArchitectureFile.read(DESIGN, (_, _) -> {}).orElseThrow();
        SimulationResult run = Simulation.run(design);
        String painted = String.join("\n", SimulationTerminalFormatter.of(run, TerminalColors.ANSI));
        assertThat(painted.replaceAll("\u001b\\[[0-9;]*m", ""))
                .isEqualTo(String.join("\n", SimulationTerminalFormatter.of(run, TerminalColors.NONE)));
    }

    @Test
    void millisecondsWithADotThatMayMarkThousandsAreAQuestion() throws IOException {
        assertThat(simulate(DESIGN.replace("exponential 10ms", "exponential 1.500ms"))
                        .err())
                .contains("Does 1.500 mean 1,500 or 1.5?");
    }

    @Test
    void aRefusalSaysTheLimit() throws IOException {
        assertThat(simulate("#".repeat(1_000_001)).err()).contains("1 MB, the limit for a design");
    }

    @Test
    void aDrawingIsPrintedAsADesignThatRuns() throws IOException {
        Ran ran = simulate(
                "graph LR\n  Browser --> API[Links API]\n  API --> Cache[(Redis)]\n  API --> DB[(Postgres)]\n");
        assertThat(ran.out()).contains("entry: Links API", "product: redis", "product: postgres");
        assertThat(ran.err()).startsWith("Nothing was simulated, because a drawing has no load");
        assertThat(ran.exit()).isEqualTo(2);
        assertThat(simulate(ran.out()).out()).startsWith("Keeps up with the load");
    }

    @Test
    void aDrawioFileIsPrintedAsADesign() throws IOException {
        Ran ran = simulate("""
                <mxGraphModel><root>
                <mxCell id="a" value="Dana" vertex="1"/><mxCell id="b" value="Links API" vertex="1"/>
                <mxCell id="c" edge="1" source="a" target="b"/>
                </root></mxGraphModel>""");
        assertThat(ran.out()).contains("entry: Links API");
        assertThat(ran.err()).startsWith("Is Dana a client?");
    }

    @Test
    void anotherKindOfDiagramIsNamed() throws IOException {
        Ran ran = simulate("sequenceDiagram\n  A->>B: hi\n");
        assertThat(ran.err()).contains("Onsite can't read a sequence diagram.");
        assertThat(ran.out()).isEmpty();
    }
}
