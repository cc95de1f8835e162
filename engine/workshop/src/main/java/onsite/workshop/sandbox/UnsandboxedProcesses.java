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
    public SandboxedProcess start(SandboxSpec spec, Optional<PrivateNetwork> network) throws IOException {
        var command = new ArrayList<String>();
        for (String word : spec.command()) {
            command.add(onHost(word, spec));
        }
        var environment = new HashMap<String, String>();
        spec.environment().forEach((name, value) -> environment.put(name, onHost(value, spec)));
        List<String> limited = List.of(
                "/bin/sh",
                "-c",
                "ulimit -c 0; ulimit -f "
                        + spec.fileBytes() / 512
                        + "; "
                        + spec.redirection()
                        + "exec "
                        + ShellQuoting.quote(command));
        ResourceGroup group = groups.create(spec.memoryBytes(), spec.processes());
        Process process = spawner.start(limited, environment);
        group.started(process.toHandle());
        return new SandboxedProcess(process, group, closed -> {});
    }

    @Override
    public PrivateNetwork network() {
        return new PrivateNetwork(Optional.empty());
    }

    /// Translates paths inside the sandbox to host paths, since nothing is mounted here.
    private static String onHost(String word, SandboxSpec spec) {
        String translated = word;
        for (SandboxSpec.Mount mount : spec.mounts()) {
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
