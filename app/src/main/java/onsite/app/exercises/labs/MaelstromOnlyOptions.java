package onsite.app.exercises.labs;

import java.util.List;
import onsite.app.platform.text.BadInputException;
import picocli.CommandLine.Option;

/// The options of `maelstrom test` that `lab run` lacks. They're parsed only to say what to do instead.
final class MaelstromOnlyOptions {
    @Option(
            names = {"-n", "--node", "--nodes-file"},
            hidden = true)
    private List<String> nodes = List.of();

    @Option(
            names = {"--username", "--password", "--ssh-private-key", "--no-ssh", "--strict-host-key-checking"},
            fallbackValue = "true",
            arity = "0..1",
            hidden = true)
    private List<String> ssh = List.of();

    @Option(names = "--logging-json", hidden = true)
    private boolean loggingJson;

    @Option(names = "--leave-db-running", hidden = true)
    private boolean leaveRunning;

    void refuse() {
        refuseIf(!nodes.isEmpty(), "--node or --nodes-file. Use --nodes n1,n2,n3 or --node-count.");
        refuseIf(!ssh.isEmpty(), "SSH options, because all nodes run on this computer. Leave them out.");
        refuseIf(loggingJson, "--logging-json. Use --json to get the result as JSON.");
        refuseIf(
                leaveRunning,
                "--leave-db-running, because nodes end with the run. Use --log-stderr to see their logs.");
    }

    private static void refuseIf(boolean given, String rest) {
        if (given) {
            throw new BadInputException("Onsite has no " + rest);
        }
    }
}
