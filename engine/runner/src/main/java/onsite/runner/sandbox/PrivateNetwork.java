package onsite.runner.sandbox;

/// A network whose processes can reach each other and nothing else. They run as the same user, so that they can share
/// files. Closing it doesn't kill running processes.
public sealed interface PrivateNetwork extends AutoCloseable permits NetworkNamespace, PortRange {
    /// The variable that names the ports on which a process may listen, such as `20001-20099`. Without it, any will do.
    String PORTS_VARIABLE = "ONSITE_PORTS";

    @Override
    void close();
}
