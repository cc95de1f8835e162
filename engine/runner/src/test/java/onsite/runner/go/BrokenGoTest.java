package onsite.runner.go;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Damages a copy of this machine's Go.
@Tag("long")
class BrokenGoTest {
    @TempDir
    private Path folder;

    @Test
    void aLeftoverFromAnOlderReleaseIsFoundAlthoughTheLibraryIsCached() throws Exception {
        GoRelease original = GoReleases.find(Optional.empty()).chosen().orElseThrow();
        Path cache = Path.of(System.getProperty("onsite.toolchains", "target/toolchains"));
        try (var go = new GoToolchain(original, cache)) {
            go.prepare();
        }
        Path root = folder.resolve("go");
        assertThat(new ProcessBuilder("cp", "-RL", original.root().toString(), root.toString())
                        .start()
                        .waitFor())
                .isZero();
        Files.writeString(root.resolve("src/math/bits/leftover.go"), "package bits\n\nfunc Len() {}\n");

        try (var go =
                new GoToolchain(GoRelease.read(root, "go" + original.version()).orElseThrow(), cache)) {
            assertThatIOException().isThrownBy(go::checkSources).withMessageContaining("Len redeclared");
        }
    }
}
