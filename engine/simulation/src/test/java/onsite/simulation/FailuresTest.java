package onsite.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import onsite.simulation.run.PhaseReport;
import onsite.simulation.run.ResponseStats;
import onsite.simulation.run.Simulation;
import onsite.simulation.run.SimulationResult;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// What the files in `content/failures` promise: it happens, and it doesn't without its cause.
@Tag("slow")
class FailuresTest {
    @Test
    void retryStormOutlivesItsCause() throws IOException {
        // The database has been fast again for a minute.
        assertThat(run("retry-storm").between(140, 180).all().errorRate()).isGreaterThan(0.9);
        assertThat(without("retry-storm", ", retries: 3")
                        .between(140, 180)
                        .all()
                        .errorRate())
                .isZero();
    }

    @Test
    void expiredValueIsLoadedByEveryone() throws IOException {
        SimulationResult run = run("cache-stampede");
        assertThat(run.whole().component("db").rejected()).isGreaterThan(1000);
        SimulationResult once = with("cache-stampede", "expires: 30s", "expires: 30s\n    coalesce: true");
        assertThat(once.whole().component("db").rejected()).isZero();
        assertThat(once.whole().all().errorRate()).isZero();
    }

    @Test
    void emptyCacheOverloadsTheDatabase() throws IOException {
        SimulationResult run = run("cold-cache");
        assertThat(run.between(0, 60).all().errorRate()).isZero();
        assertThat(run.between(60, 90).all().errorRate()).isGreaterThan(0.2);
        SimulationResult untouched = without("cold-cache", "  - {at: 1m, component: cache, flush: true}\n");
        assertThat(untouched.whole().all().errorRate()).isZero();
    }

    @Test
    void slowDependencyTakesAllConnections() throws IOException {
        assertThat(orders(run("pool-exhaustion"))).isGreaterThan(5);
        SimulationResult own = with("pool-exhaustion", "{rate: 40/s}", "{rate: 40/s, entry: provider}");
        assertThat(orders(own)).isLessThan(0.1);
    }

    private static double orders(SimulationResult run) {
        return run.between(90, 120).request("orders").latency(99).value();
    }

    @Test
    void pagesFailThatDontNeedTheSlowService() throws IOException {
        assertThat(home(run("timeout-cascade"))).isGreaterThan(0.9);
        assertThat(home(with("timeout-cascade", "timeout: 10s", "timeout: 100ms")))
                .isZero();
    }

    private static double home(SimulationResult run) {
        return run.between(120, 180).request("home").errorRate();
    }

    @Test
    void deadServerAttractsTheTraffic() throws IOException {
        assertThat(run("dead-server").between(60, 120).all().errorRate()).isGreaterThan(0.7);
        assertThat(with("dead-server", "balance:", "choose:")
                        .between(60, 120)
                        .all()
                        .errorRate())
                .isBetween(0.23, 0.27);
    }

    @Test
    void busyServersWorkForNobody() throws IOException {
        PhaseReport overloaded = run("no-goodput").between(60, 120);
        assertThat(overloaded.component("api").throughput()).isGreaterThan(950);
        assertThat(overloaded.all().goodput()).isZero();
        ResponseStats shedding = with("no-goodput", "exponential 10ms", "exponential 10ms, shed: 500ms")
                .between(60, 120)
                .all();
        assertThat(shedding.goodput()).isGreaterThan(950);
    }

    @Test
    void celebrityDelaysOtherPosts() throws IOException {
        ResponseStats posts = run("celebrity").between(60, 300).all();
        assertThat(posts.done(99)).isBetween(50.0, 70.0);
        assertThat(posts.latency(99).value()).isLessThan(0.1);
        SimulationResult quiet = without("celebrity", "  - {at: 1m, component: workers, add: 25000}\n");
        assertThat(quiet.whole().all().done(99)).isLessThan(0.2);
    }

    private static SimulationResult run(String name) throws IOException {
        return with(name, "", "");
    }

    private static SimulationResult without(String name, String cause) throws IOException {
        return with(name, cause, "");
    }

    private static SimulationResult with(String name, String cause, String instead) throws IOException {
        String text = Files.readString(Path.of("../../content/failures", name + ".yaml"));
        assertThat(text).contains(cause);
        return Simulation.run(Designs.read(text.replace(cause, instead)));
    }
}
