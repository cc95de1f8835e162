package onsite.runner.sandbox;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/// Tries a sandbox before Onsite trusts it. A shell script must be able to write to its own folder, and must fail to
/// reach anything of the server's. It aims only at a folder and a port that the probe has made, and at signal 0.
///
/// @param shell runs the script; only bash can try the network
/// @param mustWork a line of shell that has to succeed, too
/// @param mounts what that line needs
record SandboxProbe(Path shell, String mustWork, List<SandboxSpec.Mount> mounts) {
    static final SandboxProbe FOR_LINUX = new SandboxProbe(Path.of("/bin/sh"), ":", List.of());

    private static final int SECONDS_MAX = 20;
    private static final int FINISHED = 7;

    /// @throws IOException with the reason, if the sandbox can't be trusted; it's then closed
    void requireConfining(Sandbox sandbox, Path cache, SharedLibraries libraries) throws IOException {
        try {
            run(sandbox, cache, libraries);
        } catch (IOException | RuntimeException e) {
            sandbox.close();
            throw e;
        }
    }

    private void run(Sandbox sandbox, Path cache, SharedLibraries libraries) throws IOException {
        Path outside = Files.createTempDirectory(BuildFolder.open(cache), "probe");
        try (var port = ServerSocketChannel.open()) {
            port.bind(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0))
                    .configureBlocking(false);
            Files.writeString(outside.resolve("file"), "text\n");
            String script = script(outside, port.socket().getLocalPort());
            SandboxSpec spec = SandboxSpec.shell(shell, script, libraries, 1 << 20);
            for (SandboxSpec.Mount mount : mounts) {
                spec = spec.with(mount);
            }
            var allowed = new ArrayList<>(outputOf(sandbox, spec).lines().toList());
            try (var connection = port.accept()) {
                if (connection != null) {
                    allowed.add("use the network");
                }
            }
            if (!allowed.isEmpty()) {
                throw new IOException("it lets programs " + String.join(", ", allowed));
            }
        } finally {
            BuildFolder.discard(outside);
        }
    }

    /// Prints a line for each thing that it could do.
    private String script(Path outside, int port) {
        return """
            cd "$TMPDIR" && echo text > own && read -r line < own && %s || exit 1
            exec 2>/dev/null
            outside=%s
            (read -r line < "$outside/file") && echo read files
            (echo text > "$outside/file") && echo change files
            (echo text > "$outside/new") && echo create files
            for name in "$outside"/f*; do [ "$name" != "$outside/file" ] || echo list folders; done
            kill -0 %d && echo signal the server
            [ -z "$BASH" ] || (: <> /dev/tcp/127.0.0.1/%d)
            exit %d
            """.formatted(
                        mustWork,
                        ShellQuoting.quote(outside.toString()),
                        ProcessHandle.current().pid(),
                        port,
                        FINISHED);
    }

    private static String outputOf(Sandbox sandbox, SandboxSpec spec) throws IOException {
        try (SandboxedProcess process = sandbox.start(spec);
                var _ = new ProcessDeadline(process, SECONDS_MAX)) {
            String errors = new String(process.errors().readAllBytes(), StandardCharsets.UTF_8).strip();
            String output = new String(process.output().readAllBytes(), StandardCharsets.UTF_8);
            int status = process.onExit().join().exitValue();
            if (status != FINISHED) {
                throw new IOException(errors.isEmpty() ? "a test program ended with status " + status : errors);
            }
            return output;
        }
    }
}
