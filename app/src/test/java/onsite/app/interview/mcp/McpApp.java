package onsite.app.interview.mcp;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.modelcontextprotocol.client.McpClient;
import io.modelcontextprotocol.client.McpSyncClient;
import io.modelcontextprotocol.client.transport.ServerParameters;
import io.modelcontextprotocol.client.transport.StdioClientTransport;
import io.modelcontextprotocol.json.jackson2.JacksonMcpJsonMapper;
import io.modelcontextprotocol.spec.McpSchema;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import onsite.app.ServerProcess;

/// Drives `onsite mcp`, in a process of its own, with the SDK's client.
final class McpApp {
    private McpApp() {}

    static McpSyncClient connect(Path home) {
        List<String> command =
                ServerProcess.command(home, List.of(), List.of(), "mcp").command();
        var program = ServerParameters.builder(command.getFirst())
                .args(command.stream().skip(1).toList())
                .addEnvVar("ONSITE_HOME", home.toString())
                .build();
        var transport = new StdioClientTransport(program, new JacksonMcpJsonMapper(new ObjectMapper()));
        transport.setStdErrorHandler(System.err::println);
        McpSyncClient client = McpClient.sync(transport)
                .initializationTimeout(Duration.ofMinutes(2))
                .requestTimeout(Duration.ofMinutes(2))
                .build();
        client.initialize();
        return client;
    }

    /// @param error whether the call must fail
    static String result(McpSyncClient client, String tool, Map<String, Object> arguments, boolean error) {
        McpSchema.CallToolResult result = client.callTool(
                McpSchema.CallToolRequest.builder(tool).arguments(arguments).build());
        String text = ((McpSchema.TextContent) result.content().getFirst()).text();

        assertThat(Boolean.TRUE.equals(result.isError())).as(text).isEqualTo(error);
        return text;
    }
}
