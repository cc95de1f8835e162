package onsite.concurrency;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import onsite.catalog.Diagnostics;
import onsite.exercise.Language;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TestProgramSpecTest {
    @TempDir
    private Path root;

    @Test
    void pickMakesEveryCombinationOnce() throws IOException {
        Kata kata = read("""
                        - about: Two threads meet.
                          create: var c = new Counter()
                          pick: 2
                          threads:
                            Hit: c.hit()
                            Total: c.total()
                        """);

        assertThat(kata.programs())
                .extracting(Kata.Program::threads)
                .containsExactly(
                        Map.of("T1", List.of("c.hit()"), "T2", List.of("c.hit()")),
                        Map.of("T1", List.of("c.hit()"), "T2", List.of("c.total()")),
                        Map.of("T1", List.of("c.total()"), "T2", List.of("c.total()")));
    }

    @Test
    void aLanguageGetsTheTranslatedProgramsAndItsOwn() throws IOException {
        Kata kata = read("""
                        - {about: For all., create: var c = new Counter(), threads: {T: c.hit()}}
                        - {about: Not Go., except: [go], create: var c = 1, threads: {T: c.hit()}}
                        """);

        assertThat(kata.programs()).extracting(Kata.Program::about).containsExactly("For all.", "Not Go.");
        assertThat(kata.in(Language.GO).orElseThrow().programs())
                .extracting(Kata.Program::about)
                .containsExactly("For all.", "Only Go.");
    }

    private Kata read(String programs) throws IOException {
        Map<String, String> files = Map.of(
                "kata.yaml",
                "name: Counter\ndifficulty: easy\ntopics: [locks]\nminutes: 5\n"
                        + "class: Counter\nprograms:\n"
                        + programs,
                "statement.md",
                "```story\nA hit.\n```\n```java\nclass Counter {}\n```\n",
                "correct/reference.java",
                "class Counter {}",
                "go/starter.go",
                "package kata",
                "go/correct/reference.go",
                "package kata",
                "go/programs.yaml",
                "programs:\n- {about: Only Go., create: c := 1, threads: {T: c.Hit()}}");
        Path folder = root.resolve("counter");
        for (var file : files.entrySet()) {
            Path path = folder.resolve(file.getKey());
            Files.createDirectories(Objects.requireNonNull(path.getParent()));
            Files.writeString(path, file.getValue());
        }
        var diagnostics = new Diagnostics();
        var kata = KataReader.read(folder, diagnostics);
        assertThat(diagnostics.all()).isEmpty();
        return kata.orElseThrow();
    }
}
