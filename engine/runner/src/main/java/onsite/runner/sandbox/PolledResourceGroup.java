package onsite.runner.sandbox;

import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/// Stands in for a cgroup: adds up what the members use, and kills them when they hold too much memory.
final class PolledResourceGroup implements ResourceGroup {
    /// A run asks for the CPU time after each of hundreds of tests, but the kernel counts it only
    /// in ticks of this length.
    private static final long TICK_NANOS = 10_000_000;

    /// For compilers and other programs that no `LimitWatchdog` polls more often.
    private static final long BUSY_POLL_MILLIS = 100;

    private static final long IDLE_POLL_MILLIS = 1_000;

    private final long memoryBytes;
    private final Function<ProcessHandle, List<ProcessHandle>> members;
    private final Function<ProcessHandle, ProcessUsage> usage;
    private volatile @Nullable ProcessHandle leader;
    private volatile List<ProcessHandle> lastSeen = List.of();
    private volatile boolean outOfMemory;
    private long baselineBytes;
    private long peakBytes;
    private long cpuNanosMax;
    private long lookedAt = System.nanoTime() - TICK_NANOS;

    /// @param members finds a leader's processes, itself included
    PolledResourceGroup(
            long memoryBytes,
            Function<ProcessHandle, List<ProcessHandle>> members,
            Function<ProcessHandle, ProcessUsage> usage) {
        this.memoryBytes = memoryBytes;
        this.members = members;
        this.usage = usage;
    }

    @Override
    public List<Path> membership() {
        return List.of();
    }

    @Override
    public void started(ProcessHandle process) {
        leader = process;
        poll(process, 0, BUSY_POLL_MILLIS);
    }

    private void poll(ProcessHandle process, long cpuNanosBefore, long millis) {
        Runnable look = () -> {
            if (process.isAlive()) {
                long cpuNanos = cpuNanos();
                poll(process, cpuNanos, cpuNanos > cpuNanosBefore ? BUSY_POLL_MILLIS : IDLE_POLL_MILLIS);
            }
        };
        var _ = ForkJoinPool.commonPool().schedule(look, millis, TimeUnit.MILLISECONDS);
    }

    private List<ProcessHandle> all() {
        ProcessHandle root = leader;
        return root == null ? List.of() : members.apply(root);
    }

    @Override
    public synchronized long cpuNanos() {
        if (System.nanoTime() - lookedAt >= TICK_NANOS) {
            look();
        }
        return cpuNanosMax;
    }

    @Override
    public LongStream pids() {
        return all().stream().mapToLong(ProcessHandle::pid);
    }

    /// @return the current resident memory
    private long look() {
        List<ProcessHandle> all = all();
        if (!all.isEmpty()) {
            lastSeen = all;
        }
        ProcessUsage total = all.stream().map(usage).reduce(ProcessUsage.NONE, ProcessUsage::plus);
        cpuNanosMax = Math.max(cpuNanosMax, total.cpuNanos()); // a process that ended is no longer counted
        peakBytes = Math.max(peakBytes, total.residentBytes());
        lookedAt = System.nanoTime();
        if (total.ownBytes() > memoryBytes && (all.size() == 1 || bytesCountedOnce(all) > memoryBytes)) {
            outOfMemory = true;
            all.forEach(ProcessHandle::destroyForcibly);
        }
        return total.residentBytes();
    }

    private long bytesCountedOnce(List<ProcessHandle> processes) {
        return processes.stream()
                .mapToLong(each -> ProcessUsage.proportionalBytes(each)
                        .orElseGet(() -> usage.apply(each).ownBytes()))
                .sum();
    }

    @Override
    public synchronized void beginMemoryMeasurement() {
        baselineBytes = look();
        peakBytes = baselineBytes;
    }

    @Override
    public synchronized long memoryBytesMax() {
        look();
        return Math.max(0, peakBytes - baselineBytes);
    }

    @Override
    public boolean outOfMemory() {
        return outOfMemory;
    }

    @Override
    public void killMembers() {
        lastSeen.forEach(ProcessHandle::destroyForcibly); // orphans can no longer be found
    }

    @Override
    public void close() {
        // holds nothing
    }
}
