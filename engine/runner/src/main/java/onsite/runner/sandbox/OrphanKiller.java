package onsite.runner.sandbox;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;

/// A shell that kills the sandboxes' process groups when its input ends, so that none outlives a server that crashed.
final class OrphanKiller implements AutoCloseable {
    private static final String SCRIPT = """
            trap '' INT HUP TERM
            groups=' '
            while read -r change group; do
                case $change in
                    +) groups="$groups$group " ;;
                    -) groups="${groups%% $group *} ${groups#* $group }" ;;
                esac
            done
            for group in $groups; do kill -s KILL -- "-$group"; done
            """;

    private final Process shell;

    OrphanKiller() throws IOException {
        shell = SessionLeader.start(List.of("/bin/sh", "-c", SCRIPT), Map.of(), SessionLeader.Spawn::call);
    }

    /// Covers a process group until its leader exits.
    void cover(SessionLeader leader) throws IOException {
        send("+ " + leader.pid());
        var _ = leader.onExit().thenRun(() -> {
            try {
                send("- " + leader.pid());
            } catch (IOException _) {
                // the shell has ended
            }
        });
    }

    private synchronized void send(String line) throws IOException {
        shell.getOutputStream().write((line + "\n").getBytes(StandardCharsets.US_ASCII));
        shell.getOutputStream().flush();
    }

    @Override
    public void close() {
        shell.destroy();
    }
}
