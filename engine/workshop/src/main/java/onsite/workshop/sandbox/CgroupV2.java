package onsite.workshop.sandbox;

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
/// A group that contains processes can't delegate controllers, so new groups are siblings of the server's own, if its
/// parent is writable (as root or with delegation). Source: the kernel's Documentation/admin-guide/cgroup-v2.
final class CgroupV2 implements ResourceGroupFactory {
    private static final String PREFIX = "onsite-";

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
            for (Path parent : CgroupMounts.version2Parents()) {
                if (handsDown(parent)) {
                    var groups = new CgroupV2(parent);
                    groups.removeAbandoned();
                    groups.create(64L << 20, 16).close();
                    return Optional.of(groups);
                }
            }
            return Optional.empty();
        } catch (IOException | RuntimeException e) {
            return Optional.empty();
        }
    }

    private static boolean handsDown(Path parent) {
        Path control = parent.resolve("cgroup.subtree_control");
        try {
            CgroupFile.write(control, "+memory +pids +cpu");
            List<String> controllers = List.of(Files.readString(control).strip().split(" "));
            return controllers.contains("memory") && controllers.contains("pids");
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
        public void beginMemoryMeasurement() {
            baselineBytes = CgroupFile.readLong(folder.resolve("memory.current"));
        }

        @Override
        public long memoryBytesMax() {
            Path peak = folder.resolve("memory.peak"); // since Linux 5.19
            return Files.exists(peak) ? Math.max(0, CgroupFile.readLong(peak) - baselineBytes) : 0;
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
