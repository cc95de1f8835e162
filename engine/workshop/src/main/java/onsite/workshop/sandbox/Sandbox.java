package onsite.workshop.sandbox;

import java.io.IOException;
import java.util.Optional;

/// Starts confined processes.
public interface Sandbox extends AutoCloseable {

    /// Starts a process that reaches no network.
    default SandboxedProcess start(Confinement confinement) throws IOException {
        return start(confinement, Optional.empty());
    }

    /// @param network that the process joins
    SandboxedProcess start(Confinement confinement, Optional<PrivateNetwork> network) throws IOException;

    /// A new network for processes of this sandbox.
    ///
    /// @throws IOException if this machine can't have one
    PrivateNetwork network() throws IOException;

    /// Such as `bubblewrap+cgroup1`.
    String description();

    /// Whether a stranger's code may be run in it.
    boolean isolates();

    @Override
    void close();
}
