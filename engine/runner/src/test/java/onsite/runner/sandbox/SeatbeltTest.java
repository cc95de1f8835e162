package onsite.runner.sandbox;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Scripts stand in for `sandbox-exec`.
@Timeout(120)
class SeatbeltTest {
    @TempDir
    private Path folder;

    private String complaintAbout(String script) throws IOException {
        Path program = Files.writeString(folder.resolve("sandbox-exec"), "#!/bin/sh\n" + script + "\n");
        assertThat(program.toFile().setExecutable(true)).isTrue();
        var complaints = new ArrayList<String>();

        assertThat(new Seatbelt(program).open(folder, new SharedLibraries(folder), complaints))
                .isEmpty();
        return String.join("\n", complaints);
    }

    @Test
    void aSandboxThatConfinesNothingIsNotTrusted() throws IOException {
        assertThat(complaintAbout("while [ \"$1\" != -p ]; do shift; done; shift 2; exec \"$@\""))
                .isEqualTo("the sandbox of macOS doesn't work here: it lets programs read files, change files,"
                        + " create files, list folders, signal the server, use the network");
    }

    @Test
    void aSandboxThatRunsNothingIsNotTrusted() throws IOException {
        assertThat(complaintAbout("echo 'sandbox-exec: unbound variable' >&2; exit 65"))
                .endsWith("sandbox-exec: unbound variable");
        assertThat(complaintAbout("exit 0")).endsWith("a test program ended with status 0");
    }

    @Test
    void aPathCantChangeTheProfile() throws IOException {
        Path odd = Files.createDirectory(folder.resolve("\")) (allow default) ((\""))
                .toRealPath();
        var spec = new SandboxSpec(
                List.of(), List.of(SandboxSpec.Mount.same(odd)), Optional.empty(), Map.of(), 1, 1, 1, 1);

        List<String> words = Seatbelt.OF_MACOS.command(spec, folder, Optional.empty());

        assertThat(words).contains("-DPATH1=" + odd);
        assertThat(words.getLast()).contains("(deny default)").doesNotContain("allow default", "network");
    }
}
