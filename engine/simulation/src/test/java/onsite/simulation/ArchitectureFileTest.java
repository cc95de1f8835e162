package onsite.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import onsite.simulation.design.Architecture;
import onsite.simulation.design.ArchitectureFile;
import onsite.simulation.design.Call;
import onsite.simulation.design.CallStep;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

class ArchitectureFileTest {
    private static final String GOOD = """
            load: {rate: 900/s}
            run: {duration: 10m}
            entry: api
            components:
              api: {servers: 10, service: exponential 10ms, calls: [{to: db}]}
              db: {servers: 4, service: exponential 2ms}
            """;

    static Stream<Path> files() throws IOException {
        try (Stream<Path> all = Files.walk(Path.of("../../content"), 3)) {
            return all
                    .filter(file -> file.toString().matches(".*failures/[^/]+yaml")
                            || file.toString().matches(".*designs/[^/]+/(ref|flaw).*yaml"))
                    .toList()
                    .stream();
        }
    }

    @ParameterizedTest
    @MethodSource("files")
    @Tag("slow")
    void everyDesignInTheContentFolderIsCorrect(Path file) throws IOException {
        assertThat(mistakes(Files.readString(file))).isEmpty();
    }

    @Test
    void everyMistakeIsReportedWithItsLine() {
        assertThat(mistakes("""
                                load: {rate: 900}
                                run: {duration: 10, warmup: 1s}
                                entry: apy
                                components:
                                  api:
                                    server: 10
                                    service: exponentiel 10ms
                                    calls: [{to: databse}, {to: db, share: 1.5}]
                                  db: {servers: 4, service: exponential 2ms, hits: 0.9}
                                events:
                                  - {at: 20m, component: db, set: {hits: lots}}
                                budgte: 100
                                """))
                .containsSubsequence(
                        "1: '900' has no unit: write a rate such as 900/s",
                        "2: 10 has no unit: write 10ms or 10s",
                        "3: there is no component 'apy': did you mean api?",
                        "6: 'server' is not a key of api: did you mean servers?",
                        "7: 'exponentiel 10ms' isn't a distribution: did you mean exponential?",
                        "8: there is no component 'databse': use api or db",
                        "8: 1.5 is over 100%: write a share from 0 to 1, or 0% to 100%",
                        "11: 'lots' isn't a number: write one such as 0.9 or 200",
                        "12: 'budgte' is not a key of an architecture: did you mean budget?");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "entry: api | | entry is missing: write which component gets the requests first",
                "{to: db} | {to: api} | api → api is a cycle, so requests would never end",
                "2ms} | 2ms, calls: [api]} | is a cycle, so requests would never end",
                "900/s | 900000000/s | Write a duration of at most",
                "10m | 9000d | 9000d is too long: the maximum is 30d",
                "servers: 4 | servers: 0 | write a whole number from 1 to",
                "servers: 4 | servers: 99999999999 | write a whole number from 1 to",
                "servers: 4, | | db has no servers: write how many requests it serves at once",
                "[{to: db}] | [{choose: [{to: db, share: 0.7}]}] | the shares add up to 0.7",
                "[{to: db}] | [{to: db, jitter: true}] | jitter needs retries",
                "[{to: db}] | [{to: db, for: posts}] | there is no kind of request",
                "load: {rate: 900/s} | | load is missing",
                "service: exponential 2ms | | db has no service time",
                "exponential 2ms | lognormal 2ms | write, for example, lognormal 10ms 1.0",
                "exponential 2ms | exponential 2ticks | isn't a unit of time",
            })
    void mistakesSayWhatToWriteInstead(String good, String bad, String sentence) {
        String text = GOOD.replace(good, bad == null ? "" : bad);
        assertThat(text).isNotEqualTo(GOOD);
        assertThat(mistakes(text)).anySatisfy(each -> assertThat(each).contains(sentence));
    }

    /// A request takes one of several branches if their shares add up to 1.
    @Test
    void sharesThatAddUpToOneAreBranches() {
        String design = GOOD.replace("{to: db}", "{to: db, share: 0.9}, {to: db, share: 0.1}");
        assertThat(Designs.read(design).component("api").calls())
                .hasSize(1)
                .first()
                .isInstanceOf(CallStep.Choice.class);
        assertThat(Designs.read(design.replace("0.1}", "0.2}")).component("api").calls())
                .hasSize(2)
                .allMatch(Call.class::isInstance);
    }

    @Test
    void machinesTimesSlotsAreServers() {
        Architecture design = Designs.read(GOOD.replace("servers: 4,", "kind: database, machines: 3,"));
        assertThat(design.component("db").servers()).isEqualTo(96);
        assertThat(design.cost()).isEmpty();
        assertThat(Designs.read(GOOD.replace("servers: 4,", "kind: database, servers: 33,")
                                .replace("servers: 10,", "servers: 10, price: 5,"))
                        .cost())
                .contains(2 * 1000.0 + 10 * 5);
    }

    @Test
    void wrongShapeIsReportedOnce() {
        assertThat(mistakes("load: 900/s\nentry: api\ncomponents:\n  api: 4\n"))
                .containsExactly(
                        "1: load must be a mapping such as {rate: 900/s}, not '900/s'",
                        "4: api must be a mapping such as {servers: 4, service: exponential 10ms}," + " not '4'");
    }

    private static List<String> mistakes(String text) {
        List<String> mistakes = new ArrayList<>();
        ArchitectureFile.read(text, (line, sentence) -> mistakes.add(line + ": " + sentence));
        return mistakes;
    }
}
