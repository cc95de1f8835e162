package onsite.runner.go;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import onsite.runner.sandbox.CacheFile;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class GoToolchainTest {
    @TempDir
    private Path cache;

    @Test
    void gosOwnCacheIsDeletedOnceTheLibraryIsCompiled() throws Exception {
        GoRelease release = GoRelease.read(cache.resolve("go"), "go1.26.8").orElseThrow();
        try (var toolchain = new GoToolchain(release, cache)) {
            Path buildCache = Files.createDirectories(toolchain.folder().resolve("build-cache/00"));
            Files.createFile(buildCache.resolve("00a1-d"));
            Path packages = toolchain.folder().resolve("packages");
            CacheFile.makeOnce(
                    packages,
                    () -> Files.createFile(packages),
                    Files.createDirectory(packages.resolveSibling("std")),
                    Files.createFile(packages.resolveSibling("harness.a")));

            toolchain.prepare();

            assertThat(toolchain.folder()).isDirectoryNotContaining("glob:**/build-cache");
            assertThat(packages).exists();
        }
    }
}
