package onsite.runner.run;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import onsite.runner.sandbox.PrivateNetwork;

/// A group of concurrent programs, each in its own sandbox. They can be started, killed and replaced at any time.
/// Closing the job kills them all.
///
/// Programs of a [StdioRunner#networked] job can reach each other on any `localhost` port, and nothing else: not the
/// host, and no other job.
public final class ProgramGroup implements AutoCloseable {
    private final StdioRunner runner;
    private final Optional<PrivateNetwork> network;
    private final Optional<Path> shared;
    private final List<RunningProgram> programs = new ArrayList<>();
    private boolean closed;

    /// @param shared a host folder that every program can write to, mounted at the same path
    ProgramGroup(StdioRunner runner, Optional<PrivateNetwork> network, Optional<Path> shared) {
        this.runner = runner;
        this.network = network;
        this.shared = shared;
    }

    /// @throws IOException if it can't be started, or if the job is closed
    public synchronized RunningProgram start(LaunchSpec launch) throws IOException {
        if (closed) {
            throw new IOException("the job is over");
        }
        RunningProgram program = runner.start(launch, network, shared);
        programs.add(program);
        return program;
    }

    @Override
    public synchronized void close() {
        closed = true;
        programs.forEach(RunningProgram::close);
        network.ifPresent(PrivateNetwork::close);
    }
}
