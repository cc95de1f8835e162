package onsite.runner.sandbox;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/// Resource limits with cgroup v2: one hierarchy for all controllers.
///
/// A group that contains processes can't hand down controllers. So a server that has a group to itself, as a service
/// with `Delegate=yes` does, moves into a subgroup, and its sandboxes stay within the service's limits. One that shares
/// its group, as in a terminal, puts them beside that group, but changes nothing there.
///
/// Sources: the kernel's Documentation/admin-guide/cgroup-v2, and systemd's docs/CGROUP_DELEGATION.md.
final class CgroupV2 implements ResourceGroupFactory {
    private static final String PREFIX = "onsite-";
    private static final String SERVER = "onsite-server";
    private static final String CONTROL = "cgroup.subtree_control";

    /// Static, because several judges in one process share a parent group.
    private static final AtomicLong SEQUENCE = new AtomicLong();

    private final Path parent;
    private final CgroupReaper reaper = new CgroupReaper();
    private final String owner = PREFIX + ProcessHandle.current().pid() + "-";

    private CgroupV2(Path parent) {
        this.parent = parent;
    }

    /// @return empty if there is no writable hierarchy with the memory and pids controllers
    static Optional<CgroupV2> open() {
        try {
            return CgroupMounts.version2().flatMap(CgroupV2::open);
        } catch (IOException | RuntimeException e) {
            return Optional.empty();
        }
    }

    /// @param own the group of this process
    static Optional<CgroupV2> open(Path own) {
        try {
            Path parent = moveBelow(own) || handsDown(own) ? own : own.resolveSibling("");
            if (!handsDown(parent)) {
                return Optional.empty();
            }
            var groups = new CgroupV2(parent);
            groups.removeAbandoned();
            groups.create(64L << 20, 16).close();
            return Optional.of(groups);
        } catch (IOException | RuntimeException e) {
            return Optional.empty();
        }
    }

    /// @return whether this process and its descendants had the group to themselves, and have left it for a subgroup
    private static boolean moveBelow(Path own) {
        List<Long> members = CgroupReaper.members(own).boxed().toList();
        List<Long> ours = RlimitResourceGroups.tree(ProcessHandle.current()).stream()
                .map(ProcessHandle::pid)
                .toList();
        if (own.endsWith(SERVER) || !ours.containsAll(members) || !listsBoth(own.resolve("cgroup.controllers"))) {
            return false;
        }
        try {
            Path procs = Files.createDirectories(own.resolve(SERVER)).resolve("cgroup.procs");
            for (long member : members) {
                CgroupFile.write(procs, Long.toString(member));
            }
            CgroupFile.write(own.resolve(CONTROL), "+memory +pids");
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    private static boolean handsDown(Path parent) {
        return listsBoth(parent.resolve(CONTROL));
    }

    private static boolean listsBoth(Path controllers) {
        try {
            return List.of(Files.readString(controllers).split("\\W+")).containsAll(List.of("memory", "pids"));
        } catch (IOException e) {
            return false;
        }
    }

    private void removeAbandoned() throws IOException {
        try (Stream<Path> children = Files.list(parent)) {
            children.filter(child -> CgroupMounts.isAbandoned(child, PREFIX)).forEach(CgroupReaper::removed);
        }
    }

    @Override
    public String name() {
        return "cgroup2";
    }

    @Override
    public ResourceGroup create(long memoryBytes, int processes) throws IOException {
        if (!handsDown(parent)) { // without Delegate=yes, systemd takes the controllers back when it reloads
            CgroupFile.write(parent.resolve(CONTROL), "+memory +pids");
        }
        Path folder = Files.createDirectory(parent.resolve(owner + SEQUENCE.incrementAndGet()));
        CgroupFile.write(folder.resolve("memory.max"), Long.toString(memoryBytes));
        Path swap = folder.resolve("memory.swap.max");
        if (Files.exists(swap)) {
            CgroupFile.write(swap, "0");
        }
        CgroupFile.write(folder.resolve("pids.max"), Integer.toString(processes));
        return new Group(folder, reaper);
    }

    @Override
    public void close() {
        reaper.close();
    }

    private static final class Group implements ResourceGroup {
        private final Path folder;
        private final CgroupReaper reaper;
        private long baselineBytes;
        private long earlierPeakBytes;
        private long seenBytesMax;

        Group(Path folder, CgroupReaper reaper) {
            this.folder = folder;
            this.reaper = reaper;
        }

        @Override
        public List<Path> membership() {
            return List.of(folder.resolve("cgroup.procs"));
        }

        @Override
        public long cpuNanos() {
            return 1_000 * CgroupFile.readField(folder.resolve("cpu.stat"), "usage_usec");
        }

        @Override
        public LongStream pids() {
            return CgroupReaper.members(folder);
        }

        @Override
        public synchronized void beginMemoryMeasurement() {
            baselineBytes = CgroupFile.readLong(folder.resolve("memory.current"));
            seenBytesMax = baselineBytes;
            earlierPeakBytes = peakBytes();
        }

        /// The kernel's peak counts from the group's creation, so it's this run's only if it has risen.
        @Override
        public synchronized long memoryBytesMax() {
            seenBytesMax = Math.max(seenBytesMax, CgroupFile.readLong(folder.resolve("memory.current")));
            long peak = peakBytes();
            return (peak > earlierPeakBytes ? peak : seenBytesMax) - baselineBytes;
        }

        private long peakBytes() {
            Path peak = folder.resolve("memory.peak"); // since Linux 5.19
            return Files.exists(peak) ? CgroupFile.readLong(peak) : 0;
        }

        @Override
        public boolean outOfMemory() {
            return CgroupFile.readField(folder.resolve("memory.events"), "oom_kill") > 0;
        }

        @Override
        public void killMembers() {
            CgroupReaper.killMembers(folder);
        }

        @Override
        public void close() {
            reaper.remove(List.of(folder));
        }
    }
}
