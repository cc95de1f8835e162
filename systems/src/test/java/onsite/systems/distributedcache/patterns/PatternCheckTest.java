package onsite.systems.distributedcache.patterns;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import onsite.systems.distributedcache.Caches;
import onsite.systems.distributedcache.patterns.PatternResult.Outcome;
import onsite.systems.run.RunningSystem;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class PatternCheckTest {
    @TempDir
    private static Path folder;

    private static RunningSystem system;

    @BeforeAll
    static void start() throws Exception {
        system = Caches.start(folder);
    }

    @AfterAll
    static void stop() {
        system.close();
    }

    private static PatternResult check(String slug, String program) {
        return PatternCheck.here(slug, program, system.serverPorts().getFirst());
    }

    @TestFactory
    Stream<DynamicTest> everySolutionPassesAndEveryStarterFails() {
        assertThat(CachePattern.all()).hasSize(10);
        return CachePattern.all().stream()
                .map(pattern -> DynamicTest.dynamicTest(pattern.slug(), () -> {
                    PatternResult solved = check(pattern.slug(), pattern.solution());
                    assertThat(solved.outcome()).as("%s", solved).isEqualTo(Outcome.RIGHT);
                    PatternResult started = check(pattern.slug(), pattern.starter());
                    assertThat(started.outcome()).isEqualTo(Outcome.WRONG);
                    assertThat(started.problem()).doesNotContain("failed:");
                }));
    }

    @Tag("long")
    @TestFactory
    Stream<DynamicTest> otherSolutionsGetTheVerdictTheyDeserve() throws IOException {
        Path file = Path.of("src/test/resources/onsite/systems/distributedcache/other-solutions.lua");
        return Stream.of(Files.readString(file).split("\n--- ")).skip(1).map(section -> {
            List<String> head =
                    List.of(section.lines().findFirst().orElseThrow().split(" \\| "));
            String solution = CachePattern.find(head.get(0)).orElseThrow().solution();
            return DynamicTest.dynamicTest(head.toString(), () -> {
                PatternResult result = check(head.get(0), solution + "--" + section);
                if (head.get(2).equals("right")) {
                    assertThat(result.outcome()).as("%s", result).isEqualTo(Outcome.RIGHT);
                } else {
                    assertThat(result.outcome()).isEqualTo(Outcome.WRONG);
                    assertThat(result.failed() + " " + result.problem()).contains(head.get(2));
                }
            });
        });
    }

    @Test
    void aCheckInItsOwnProcessTellsTheStory() throws Exception {
        CachePattern lock = CachePattern.find("lock").orElseThrow();
        PatternResult result =
                PatternCheck.run(lock, lock.starter(), system.serverPorts().getLast());
        assertThat(result.problem()).isEqualTo("acquire('report', 'C') returned true instead of false.");
        assertThat(result.story()).contains("Request 4: DEL lock:report → 1");
    }

    @Test
    void withoutACacheThereIsNoVerdict() throws Exception {
        try (RunningSystem dead = Caches.start(folder.resolve("dead"), 1)) {
            dead.kill(0);
            CachePattern counter = CachePattern.find("counter").orElseThrow();
            assertThat(PatternCheck.here(
                                    "counter",
                                    counter.solution(),
                                    dead.serverPorts().getFirst())
                            .outcome())
                    .isEqualTo(Outcome.NOT_CHECKED);
        }
    }
}
