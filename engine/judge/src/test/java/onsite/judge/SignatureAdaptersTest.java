package onsite.judge;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SignatureAdaptersTest {
    @Test
    void anAdapterThatOneLanguageLacksIsNamed(@TempDir Path problem) throws IOException {
        Path known = Files.createDirectory(problem.resolve("known"));
        Files.createFile(known.resolve("change.2.py"));
        Files.createFile(known.resolve("change.2.java"));

        assertThat(SignatureAdapters.missing(problem))
                .containsExactly("known/change.2.go is missing: write the adapter in every language, or in" + " none");
    }

    @Test
    void everyAdapterExistsInEveryLanguage() throws IOException {
        try (Stream<Path> problems = Files.list(Path.of("../../content/problems"))) {
            for (Path problem : problems.toList()) {
                assertThat(SignatureAdapters.missing(problem))
                        .as(problem.toString())
                        .isEmpty();
            }
        }
    }
}
