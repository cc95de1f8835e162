package onsite.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import onsite.simulation.advice.CapacityHeadroom;
import onsite.simulation.advice.SuggestedFix;
import onsite.simulation.design.ArchitectureFile;
import onsite.simulation.run.Simulation;
import onsite.simulation.run.SimulationResult;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Designs as people write them the first time.
class FirstAttemptsTest {
    private static String text(String name) throws IOException {
        return Files.readString(Path.of("src/test/resources", name + ".yaml"));
    }

    private static SimulationResult run(String name) throws IOException {
        return Simulation.run(Designs.read(text(name)).during(List.of(), 5, 20));
    }

    @ParameterizedTest
    @CsvSource({
        "shop, payment: 1[67]\\d servers instead of 100",
        "single-database, app: 28 servers instead of 16",
        "blocking-chain, a timeout of 100 ms .*"
    })
    @Tag("slow")
    void adviceLeavesNoBacklogBehind(String name, String change) throws IOException {
        assertThat(SuggestedFix.find(run(name)).orElseThrow().changes())
                .singleElement()
                .asString()
                .matches(change);
    }

    @ParameterizedTest
    @CsvSource({"hot-shard, shard-a, 1.11", "viral-link, hot, 1.43"})
    void theHotPartIsFullWhereArithmeticSays(String name, String part, double factor) throws IOException {
        CapacityHeadroom headroom = CapacityHeadroom.of(run(name)).orElseThrow();
        assertThat(headroom.component()).isEqualTo(part);
        assertThat(headroom.factor()).isBetween(factor - 0.05, factor + 0.1);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
                    call-to-missing-component | did you mean database?
                    cycle | a → b → a is a cycle
                    db-kind-postgres | kind must be balancer, service
                    number-without-unit | write a rate such as 900/s
                    percent-hits-90 | write a share from 0 to 1
                    region-key | is not a key of an architecture
                    replicas-like-kubernetes | write machines
                    seconds-instead-of-ms | write 200ms or 200s
                    zero-servers | write a whole number from 1
                    """)
    void aMistakeGetsAWayOut(String name, String sentence) throws IOException {
        List<String> mistakes = new ArrayList<>();
        assertThat(ArchitectureFile.read(text("mistakes/" + name), (_, it) -> mistakes.add(it)))
                .isEmpty();
        assertThat(mistakes.getFirst()).contains(sentence);
    }

    @Test
    void rpsMeansPerSecond() throws IOException {
        String typed = text("unit-rps");
        assertThat(ArchitectureFile.read(typed, (_, _) -> {}).orElseThrow().requests())
                .isEqualTo(ArchitectureFile.read(typed.replaceAll(" ?rps", "/s"), (_, _) -> {})
                        .orElseThrow()
                        .requests());
    }

    /// A cache may be a store, shares are independent, and a part may be there for later.
    @ParameterizedTest
    @CsvSource({"cache-without-misses", "shares-over-100-percent", "unreachable-component"})
    void whatOnlyLooksOddRuns(String name) throws IOException {
        assertThat(run("mistakes/" + name).meetsObjectives()).isTrue();
    }
}
