package onsite.runner.sandbox;

/// A network namespace with only a loopback interface.
///
/// @param process the sandbox that keeps it alive
/// @param pid of a process inside the namespace
/// @param user the host UID that its processes use if the server runs as root
record NetworkNamespace(SandboxedProcess process, long pid, String user) implements PrivateNetwork {
    @Override
    public void close() {
        process.close();
    }
}
