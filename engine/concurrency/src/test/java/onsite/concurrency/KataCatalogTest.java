package onsite.concurrency;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import onsite.catalog.Diagnostics;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// The katas in Java. [VersionsCheck] explains the properties.
@Tag("long")
class KataCatalogTest {
    private static final VersionsCheck VERSIONS = new VersionsCheck();

    static List<Path> katas() throws IOException {
        try (Stream<Path> folders = Files.list(Fixture.katas())) {
            return folders.filter(Files::isDirectory)
                    .filter(folder ->
                            VersionsCheck.includes(folder.getFileName().toString()))
                    .sorted()
                    .toList();
        }
    }

    @ParameterizedTest
    @MethodSource("katas")
    void correctVersionsPassAndBrokenOnesFail(Path folder) throws Exception {
        var diagnostics = new Diagnostics();
        Optional<Kata> kata = KataReader.read(folder, diagnostics);
        assertThat(diagnostics.all()).isEmpty();

        VERSIONS.check(kata.orElseThrow(), folder, katas().indexOf(folder));
    }

    @AfterAll
    static void printTable() {
        VERSIONS.printTable();
    }
}
