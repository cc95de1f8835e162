package onsite.runner.sandbox;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.LongStream;

/// Accounts for and limits the resources of one sandboxed process and its children.
interface ResourceGroup extends AutoCloseable {

    /// The files to which the process must write its id before it does anything else.
    List<Path> membership();

    /// Called once the process has started. A cgroup ignores this, because the process joins it by itself.
    default void started(ProcessHandle process) {}

    long cpuNanos();

    /// The processes currently in the group.
    LongStream pids();

    void beginMemoryMeasurement();

    long memoryBytesMax();

    boolean outOfMemory();

    /// Kills the remaining members, if they're known. If a sandbox's leader is killed during setup, a child can
    /// wait for it forever and hold its streams open.
    void killMembers();

    /// Releases the group once its processes have exited. Never blocks.
    @Override
    void close();
}
