package onsite.workshop.sandbox;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;

/// Starts processes without isolation, for a user's own code on a machine without bubblewrap. They have the user's file
/// access, and only rlimits and the judge's watchdog limit them.
final class UnsandboxedProcesses implements Sandbox {
    private final ResourceGroupFactory groups = new RlimitResourceGroups();
    private final SingleThreadProcessSpawner spawner = new SingleThreadProcessSpawner();

    @Override
    public SandboxedProcess start(SandboxSpec confinement, Optional<PrivateNetwork> network) throws IOException {
        var command = new ArrayList<String>();
        for (String word : confinement.command()) {
            command.add(onHost(word, confinement));
        }
        var environment = new HashMap<String, String>();
        confinement.environment().forEach((name, value) -> environment.put(name, onHost(value, confinement)));
        List<String> limited = List.of(
                "/bin/sh",
                "-c",
                "ulimit -c 0; ulimit -f "
                        + confinement.fileBytes() / 512
                        + "; "
                        + confinement.redirection()
                        + "exec "
                        + ShellQuoting.quote(command));
        ResourceGroup group = groups.create(confinement.memoryBytes(), confinement.processes());
        Process process = spawner.start(limited, environment);
        group.started(process.toHandle());
        return new SandboxedProcess(process, group, closed -> {});
    }

    @Override
    public PrivateNetwork network() {
        return new PrivateNetwork(Optional.empty());
    }

    /// Translates paths inside the sandbox to host paths, since nothing is mounted here.
    private static String onHost(String word, SandboxSpec confinement) {
        String translated = word;
        for (SandboxSpec.Mount mount : confinement.mounts()) {
            Path target = mount.target();
            if (!target.equals(mount.source()) && translated.contains(target.toString())) {
                translated =
                        translated.replace(target.toString(), mount.source().toString());
            }
        }
        return translated;
    }

    @Override
    public String description() {
        return "none+" + groups.name();
    }

    @Override
    public boolean isolates() {
        return false;
    }

    @Override
    public void close() {
        spawner.close();
    }
}
