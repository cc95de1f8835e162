package onsite.app.admin.setup;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class McpSnippetsTest {
    private static final ObjectMapper JSON = new ObjectMapper();

    /// The arguments that `sh` gives to the line's program.
    private static List<String> arguments(McpSnippets.Snippet snippet) throws Exception {
        String printing =
                "printf '%s\\n'" + snippet.text().substring(snippet.text().indexOf(' '));
        Process sh = new ProcessBuilder("sh", "-c", printing)
                .redirectErrorStream(true)
                .start();
        String printed = new String(sh.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(sh.waitFor()).as(printed).isZero();
        return printed.lines().toList();
    }

    private static List<String> command(JsonNode server) {
        return Stream.concat(
                        Stream.of(server.path("command")), server.path("args").valueStream())
                .map(JsonNode::asText)
                .toList();
    }

    @ParameterizedTest
    @ValueSource(strings = {"/plain", "/Users/Ann O'Neil/my \"data\"", "/a $HOME `echo b` \\n * ; & #"})
    void everySnippetKeepsItsPathsAsTheyAre(String folder) throws Exception {
        List<String> wanted =
                List.of("/usr/bin/env", "ONSITE_HOME=" + folder, "JAVA_HOME=" + folder, folder + "/onsite", "mcp");
        List<McpSnippets.Snippet> all = McpSnippets.of(
                        folder + "/onsite", Path.of(folder), new HostEnvironment(Map.of("JAVA_HOME", folder)))
                .all();

        for (McpSnippets.Snippet inTerminal : all.subList(0, 2)) {
            List<String> given = arguments(inTerminal);
            assertThat(given.subList(given.indexOf("--") + 1, given.size())).isEqualTo(wanted);
        }
        assertThat(command(JSON.readTree(arguments(all.get(2)).getLast()))).isEqualTo(wanted);
        assertThat(command(JSON.readTree(all.get(3).text()).at("/mcpServers/onsite")))
                .isEqualTo(wanted);
    }

    @Test
    void anAppOnTheHostReachesAContainerAndTheContainerReachesItsModel() throws Exception {
        var host = new HostEnvironment(Map.of("ONSITE_IN_CONTAINER", "yes"));
        List<McpSnippets.Snippet> all =
                McpSnippets.of("/opt/onsite/onsite", Path.of("/data"), host).all();

        assertThat(all.getFirst().text()).endsWith("-- docker exec -i onsite onsite mcp");
        assertThat(command(JSON.readTree(all.getLast().text()).at("/mcpServers/onsite")))
                .startsWith("docker", "exec", "-i");
        assertThat(host.ownComputer()).contains("host.docker.internal");
    }

    @Test
    void onlyWindowsAppsGoThroughWsl() throws Exception {
        var host = new HostEnvironment(Map.of("WSL_DISTRO_NAME", "Ubuntu"));
        assertThat(host.localServerAdvice()).contains("mirrored networking");
        List<McpSnippets.Snippet> all =
                McpSnippets.of("/onsite", Path.of("/data"), host).all();

        assertThat(all.getFirst().text()).endsWith("-- /usr/bin/env ONSITE_HOME=/data /onsite mcp");
        assertThat(command(JSON.readTree(all.getLast().text()).at("/mcpServers/onsite")))
                .containsExactly(
                        "wsl.exe",
                        "--distribution",
                        "Ubuntu",
                        "--exec",
                        "/usr/bin/env",
                        "ONSITE_HOME=/data",
                        "/onsite",
                        "mcp");
    }
}
