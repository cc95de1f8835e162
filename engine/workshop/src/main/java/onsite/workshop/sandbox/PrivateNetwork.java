package onsite.workshop.sandbox;

import java.util.Optional;

/// A network namespace with only a loopback interface. Its processes can reach each other and nothing else. They run as
/// the same user, so that they can share files. Closing it doesn't kill running processes.
public final class PrivateNetwork implements AutoCloseable {

    /// The process that keeps the namespace alive.
    ///
    /// @param process its sandbox
    /// @param pid of a process inside the namespace
    /// @param user the host UID that its processes use if the server runs as root
    record Holder(SandboxedProcess process, long pid, String user) {}

    private final Optional<Holder> holder;

    PrivateNetwork(Optional<Holder> holder) {
        this.holder = holder;
    }

    /// Empty without isolation, in which case it's the host's network.
    Optional<Holder> holder() {
        return holder;
    }

    @Override
    public void close() {
        holder.ifPresent(each -> each.process().close());
    }
}
