package onsite.catalog;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import onsite.exercise.Signature;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LevelTaskReaderTest {
    private final Diagnostics diagnostics = new Diagnostics();

    private static final Path CONTENT = Path.of("../../content");

    @Test
    void eachLevelIsAProblemWithTheMethodsSoFar() {
        List<LevelTask> tasks = LevelTaskReader.readAll(CONTENT, _ -> true, diagnostics);

        assertThat(diagnostics.all()).isEmpty();
        assertThat(tasks.getFirst().levels())
                .extracting(level -> ((Signature.ClassOf) level.problem().signature())
                        .methods()
                        .size())
                .containsExactly(3, 4, 7, 9);
    }

    @Test
    void contentNeedsNoTasks(@TempDir Path content) {
        assertThat(LevelTaskReader.readAll(content, _ -> true, diagnostics)).isEmpty();
        assertThat(diagnostics.all()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            task.yaml  | confirm\\(time     | ship(time              | two methods of one name
            task.yaml  | minutes: 15         | minuts: 15           | minutes
            task.yaml  | (?s)  - title: Merg.* | ''                 | write 4 levels
            level-2.md | `bestSellers\\(   | `best(               | describe the new method
            level-2.md | bestSellers\\(6   | merge(6              | has no method
            """)
    void aMistakeLeavesTheTaskOutAndNamesItsFile(
            String name, String right, String wrong, String message, @TempDir Path content) throws IOException {
        Path from = CONTENT.resolve("levels/stockroom");
        Path to = Files.createDirectory(content.resolve("levels")).resolve("stockroom");
        try (Stream<Path> files = Files.walk(from)) {
            for (Path file : files.toList()) {
                Files.copy(file, to.resolve(from.relativize(file)));
            }
        }
        Files.writeString(to.resolve(name), Files.readString(to.resolve(name)).replaceFirst(right, wrong));

        List<LevelTask> tasks = LevelTaskReader.readAll(content, _ -> true, diagnostics);

        assertThat(tasks).isEmpty();
        assertThat(diagnostics.all().toString()).contains("levels/stockroom/" + name, message);
    }
}
