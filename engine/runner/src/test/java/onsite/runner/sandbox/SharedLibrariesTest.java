package onsite.runner.sandbox;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@EnabledOnOs(OS.LINUX)
class SharedLibrariesTest {
    private static final List<Path> PROGRAMS = List.of(Path.of("/bin/sh"));

    @TempDir
    private Path folder;

    /// A server that people stop while it starts interrupts `ldd`.
    @Test
    void anInterruptedSearchIsRepeatedNextTime() {
        Thread.currentThread().interrupt();
        new SharedLibraries(folder).mounts(PROGRAMS);
        assertThat(Thread.interrupted()).isTrue();

        assertThat(new SharedLibraries(folder).mounts(PROGRAMS))
                .isNotEmpty()
                .doesNotContain(SandboxSpec.Mount.same(Path.of("/usr/lib")));
    }
}
