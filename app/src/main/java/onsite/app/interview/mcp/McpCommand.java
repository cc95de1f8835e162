package onsite.app.interview.mcp;

import io.modelcontextprotocol.server.McpServer;
import io.modelcontextprotocol.server.McpSyncServer;
import io.modelcontextprotocol.spec.McpSchema;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.security.SecureRandom;
import java.util.concurrent.CompletableFuture;
import onsite.app.platform.command.CommandContext;
import onsite.app.platform.command.LocalServerClient;
import onsite.app.platform.command.RunningServerInfo;
import onsite.app.platform.command.Version;
import onsite.app.platform.context.Feature;
import onsite.app.platform.store.DataFolder;
import onsite.app.platform.text.BadInputException;
import picocli.CommandLine.Command;

@Command(name = "mcp", description = "Lets your AI assistant hold an interview. Setup shows how to connect it.")
public record McpCommand(CommandContext context, InputStream in) implements Runnable {
    /// Serves until the app closes standard input.
    @Override
    public void run() {
        if (context.keyboard().isPresent()) {
            context.err()
                    .println("An app starts this command for you; Setup has the lines to paste. Press Ctrl+C to stop.");
        }
        DataFolder home = context.home();
        var onsite = new LocalServerClient(
                home,
                () -> RunningServerInfo.any(home)
                        .orElseThrow(() -> new BadInputException("Onsite isn't running with the data in "
                                + home.directory() + ". Ask the candidate to start it with ./onsite.")));
        var tools = new InterviewTools(
                Feature.roundKinds(context.features()),
                new RemoteInterview(onsite),
                new RemoteTutor(onsite),
                onsite,
                new ToolCalls(ToolCalls.PATIENCE),
                new SecureRandom());
        var input = new WatchedInput(in);
        McpSyncServer server = McpServer.sync(new SerialStdioTransport(input, context.out()))
                .validateToolInputs(false) // InterviewTools does, once it has dropped the nulls
                .serverInfo("onsite", Version.number())
                .instructions(InterviewTools.RULES)
                .capabilities(McpSchema.ServerCapabilities.builder()
                        .tools(false)
                        .prompts(false)
                        .build())
                .tools(tools.tools())
                .prompts(tools.prompt())
                .build();
        input.ended.join();
        server.closeGracefully();
    }

    /// The SDK's transport doesn't report the end of its input.
    private static final class WatchedInput extends FilterInputStream {
        final CompletableFuture<Boolean> ended = new CompletableFuture<>();

        WatchedInput(InputStream in) {
            super(in);
        }

        @Override
        public int read(byte[] buffer, int offset, int length) throws IOException {
            int count = -1;
            try {
                count = super.read(buffer, offset, length);
                return count;
            } finally {
                if (count < 0) {
                    ended.complete(true);
                }
            }
        }
    }
}
