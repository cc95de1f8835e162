package onsite.runner.sandbox;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CacheFileTest {
    @TempDir
    private Path folder;

    private int made;

    private void make() throws IOException {
        Path parts = folder.resolve("parts");
        CacheFile.makeOnce(
                folder.resolve("file"),
                () -> {
                    made++;
                    Files.writeString(Files.createDirectories(parts).resolve("one"), "part");
                    Files.writeString(folder.resolve("file"), "whole");
                },
                parts);
    }

    @ParameterizedTest
    @CsvSource({
        "touch file, 1",
        "echo >file, 2",
        "rm file, 2",
        "chmod 600 file, 2",
        "chmod 700 ., 2",
        "echo >parts/one, 2",
        "rm parts/one, 2",
        "rm -r parts, 2",
        "chmod 700 parts, 2",
        "rm file.manifest, 2"
    })
    void aSpoiledFileIsMadeAgainOnce(String accident, int times) throws Exception {
        make();
        assertThat(new ProcessBuilder("sh", "-c", accident)
                        .directory(folder.toFile())
                        .start()
                        .waitFor())
                .isZero();
        make();
        make();

        assertThat(made).isEqualTo(times);
    }
}
