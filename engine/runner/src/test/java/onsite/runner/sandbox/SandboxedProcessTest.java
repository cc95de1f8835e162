package onsite.runner.sandbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Scanner;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

class SandboxedProcessTest {
    @Test
    @Timeout(60)
    void ctrlCInTheTerminalEndsNoSubmission(@TempDir Path folder) throws Exception {
        var libraries = new SharedLibraries(folder);
        Path shell = Path.of("/bin/sh");
        var mounts = new ArrayList<>(libraries.mounts(List.of(shell)));
        mounts.add(SandboxSpec.Mount.same(shell));
        var confinement = new SandboxSpec(
                List.of("/bin/sh", "-c", "echo ready; read line; echo $line"),
                mounts,
                Optional.empty(),
                Map.of(),
                64L << 20,
                16,
                0,
                0);
        try (Sandbox sandbox = SandboxSelector.open(folder, libraries, new ArrayList<>())) {
            assumeTrue(sandbox.isolates(), "needs bubblewrap");
            try (SandboxedProcess process = sandbox.start(confinement)) {
                var said = new Scanner(process.output(), StandardCharsets.UTF_8);
                assertThat(said.nextLine()).isEqualTo("ready");

                new ProcessBuilder("kill", "-INT", "" + process.pid()).start().waitFor();
                process.input().write("still here\n".getBytes(StandardCharsets.UTF_8));
                process.input().flush();

                assertThat(said.nextLine()).isEqualTo("still here");
            }
        }
    }

    /// As bubblewrap's own child does that was not yet set up when its parent was killed.
    @Test
    @Timeout(60)
    @Tag("slow")
    @Tag("root")
    void whoIsLeftInTheGroupEndsWithItsLeader() throws Exception {
        Optional<ResourceGroupFactory> groups = CgroupV1.open()
                .map(ResourceGroupFactory.class::cast)
                .or(() -> CgroupV2.open().map(ResourceGroupFactory.class::cast));
        assumeTrue(groups.isPresent(), "needs control groups that can be written");
        try (ResourceGroupFactory opened = groups.get()) {
            ResourceGroup group = opened.create(64L << 20, 16);
            var script = new StringBuilder();
            group.membership()
                    .forEach(file -> script.append("echo 0 > ").append(file).append("; "));
            script.append("setsid sleep 600 & echo waiting");
            Process leader = new ProcessBuilder("/bin/sh", "-c", script.toString()).start();
            try (var process = new SandboxedProcess(leader, group, ended -> {})) {
                // the sleeper holds the other end of the pipe
                String said = new String(process.output().readAllBytes(), StandardCharsets.UTF_8);

                assertThat(said).isEqualTo("waiting\n");
            }
        }
    }
}
