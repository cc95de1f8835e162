package onsite.runner.sandbox;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class HostCommandTest {
    @Test
    void onlyPathsInsideTheSandboxAreTranslated() {
        var spec = new SandboxSpec(
                List.of(
                        "/judge/program",
                        "/judge/program.jar:/judge/files",
                        "/judge/files/a.py",
                        "/judge/filesystem",
                        "-Djava.io.tmpdir=/tmp",
                        "/tmp/",
                        "/tmp/cache/harness",
                        "/home/judge/program"),
                List.of(
                        new SandboxSpec.Mount(Path.of("/tmp/Zoe's $1/program"), Path.of("/judge/program")),
                        new SandboxSpec.Mount(Path.of("/c/p.jar"), Path.of("/judge/program.jar")),
                        new SandboxSpec.Mount(Path.of("/c/files"), Path.of("/judge/files"))),
                Optional.empty(),
                Map.of("HOME", "/tmp"),
                1,
                1,
                512,
                1);

        HostCommand command = HostCommand.of(spec, new ScratchFolder(Path.of("/s"), 1), Optional.empty());

        assertThat(command.script())
                .endsWith("exec '/tmp/Zoe'\\''s $1/program' /c/p.jar:/c/files /c/files/a.py /judge/filesystem"
                        + " -Djava.io.tmpdir=/s /s/ /tmp/cache/harness /home/judge/program");
        assertThat(command.environment()).isEqualTo(Map.of("HOME", "/s", "TMPDIR", "/s"));
    }
}
