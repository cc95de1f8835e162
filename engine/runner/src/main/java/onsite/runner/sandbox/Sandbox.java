package onsite.runner.sandbox;

import java.io.IOException;
import java.util.Optional;

/// Starts sandboxed processes.
public interface Sandbox extends AutoCloseable {

    /// Starts a process without network access.
    default SandboxedProcess start(SandboxSpec spec) throws IOException {
        return start(spec, Optional.empty());
    }

    /// @param network that the process joins
    SandboxedProcess start(SandboxSpec spec, Optional<PrivateNetwork> network) throws IOException;

    /// Creates a private network for this sandbox's processes.
    ///
    /// @throws IOException if this machine doesn't support that
    PrivateNetwork network() throws IOException;

    /// Such as `bubblewrap+cgroup1`.
    String description();

    /// Whether it's safe for untrusted code.
    boolean isolates();

    @Override
    void close();
}
