package onsite.runner.sandbox;

/// The exit status of a process.
///
/// @param status the exit code; 128 + n after signal n
/// @param outOfMemory whether the kernel's OOM killer ended it
public record ExitStatus(int status, boolean outOfMemory) {
    private static final int SIGKILL = 9;

    public boolean signalled() {
        return status > 128 && status < 193;
    }

    /// Whether it got SIGKILL.
    public boolean killed() {
        return signal() == SIGKILL;
    }

    public int signal() {
        return signalled() ? status - 128 : 0;
    }
}
