package onsite.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import onsite.simulation.design.Architecture;
import onsite.simulation.run.PhaseReport;
import onsite.simulation.run.Simulation;
import onsite.simulation.theory.QueueingNetworkAnalyzer;
import org.junit.jupiter.api.Test;

/// A whole design, compared with numbers that an independent simulation in Python gave.
class NewsFeedTest {
    private static final String DEAD_CACHE = "events: [{at: 10s, component: timelines, set: {hits: 0}}]\n";

    private static Architecture design(String name) throws IOException {
        String text = Files.readString(Path.of("src/test/resources/news-feed-" + name + ".yaml"))
                .replace("duration: 600s", "duration: 70s")
                .replace("warmup: 60s", "warmup: 5s");
        return Designs.read(DEAD_CACHE + text);
    }

    @Test
    void replicasSurviveADeadCache() throws IOException {
        PhaseReport after = Simulation.run(design("reference")).between(10, 70);
        assertThat(after.all().errorRate()).isZero();
        assertThat(after.all().latency(99).value()).isCloseTo(0.053, within(0.001));
        assertThat(after.component("replicas").utilization()).isCloseTo(0.72, within(0.01));
    }

    @Test
    void singleDatabaseDoesNot() throws IOException {
        Architecture design = design("flawed-1");
        PhaseReport after = Simulation.run(design).between(10, 70);
        assertThat(after.all().errorRate()).isCloseTo(0.54, within(0.01));
        assertThat(after.all().latency(99).value()).isCloseTo(1.071, within(0.01));
        // M/M/c/K turns away 54.9% once the queue is full.
        assertThat(QueueingNetworkAnalyzer.of(design.at(10)).get("posts")).satisfies(theory -> {
            assertThat(theory.rejected()).isCloseTo(0.549, within(0.001));
            assertThat(theory.meanWait()).isCloseTo(1, within(0.01));
        });
    }
}
