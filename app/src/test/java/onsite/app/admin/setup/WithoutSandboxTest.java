package onsite.app.admin.setup;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import onsite.app.ApiClient;
import onsite.app.ServerProcess;
import onsite.runner.sandbox.SandboxSelector;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// On a machine whose bubblewrap is installed but may not create namespaces, as on Ubuntu 24.04. The server
/// first behaves as if the kernel had no Landlock.
@Tag("slow")
@Timeout(300)
class WithoutSandboxTest {
    private static final String QUESTION = "Onsite runs nothing until you allow it";
    private static final String WARNING = "Your code runs without a sandbox";

    @TempDir
    private Path folder;

    @Test
    void nothingRunsUntilTheUserAllowsIt() throws Exception {
        Path home = folder.resolve("home");
        Path trace = folder.resolve("it ran");
        Path bwrap = Files.writeString(folder.resolve("bwrap"), """
                        #!/bin/sh
                        [ "$1" != --version ] || exec echo bubblewrap 0.9.0
                        echo 'bwrap: setting up uid map: Permission denied' >&2
                        exit 1
                        """);
        assertThat(bwrap.toFile().setExecutable(true)).isTrue();
        List<String> broken = List.of("env", "PATH=" + folder + ":" + System.getenv("PATH"));
        String code = ApiClient.body("two-sum", "python", "open('" + trace + "', 'w')\n" + ApiClient.SOLUTION);

        try (var server = ServerProcess.start(home, broken, List.of("-D" + SandboxSelector.ONLY + "=bubblewrap"))) {
            var api = new ApiClient(server.address());
            // At once, while pages still assume that bubblewrap works.
            for (String route : List.of("/api/v1/submissions", "/api/v1/runs")) {
                var refused = api.post(route, code);
                assertThat(refused.statusCode()).isEqualTo(403);
                assertThat(refused.body()).contains("ONSITE_WITHOUT_SANDBOX=yes");
            }
            assertThat(api.post("/api/v1/checks", code).body()).isEqualToIgnoringWhitespace("{}");
            String withInput = code.replaceFirst("\\{", "{\"inputs\": \"nums = [5,5], target = 10\",");
            assertThat(api.post("/api/v1/recordings", withInput).statusCode()).isEqualTo(403);
            assertThat(api.get("/problems/two-sum").body()).contains(QUESTION);
            assertThat(api.get("/setup").body()).contains(QUESTION, "Permission denied");
            assertThat(trace).doesNotExist();

            api.form("/setup/sandbox/waive", Map.of());
            assertThat(api.get("/today").body()).contains(WARNING).doesNotContain(QUESTION);
            assertThat(api.post("/api/v1/checks", code).body()).contains("errors");
            assertThat(trace).doesNotExist();
            assertThat(api.post("/api/v1/runs", code).body()).contains("\"AC\"");
            assertThat(trace).exists();

            api.form("/setup/sandbox/require", Map.of());
            assertThat(api.post("/api/v1/runs", code).statusCode()).isEqualTo(403);
            api.form("/setup/sandbox/waive", Map.of());
        }
        Files.delete(trace);
        try (var server = ServerProcess.start(home, broken)) {
            var api = new ApiClient(server.address());
            assertThat(api.get("/today").body()).doesNotContain(WARNING, QUESTION);
            assertThat(api.get("/setup").body()).doesNotContain(WARNING, QUESTION, "Permission denied");
            // The permission doesn't switch off a sandbox that works.
            assertThat(api.post("/api/v1/runs", code).statusCode()).isEqualTo(200);
            assertThat(trace).doesNotExist();
        }
    }
}
