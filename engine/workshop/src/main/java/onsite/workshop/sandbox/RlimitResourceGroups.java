package onsite.workshop.sandbox;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The fallback without cgroups. Sums usage over the process tree from `/proc`, or from the JDK without `/proc`. The
/// only limits are the rlimits that the process sets for itself.
final class RlimitResourceGroups implements ResourceGroupFactory {
    private static final boolean KERNEL_LISTS_CHILDREN = Files.exists(Path.of("/proc/thread-self/children"));

    /// A run asks for the CPU time after each of hundreds of tests, but the kernel counts it only
    /// in ticks of this length.
    private static final long TICK_NANOS = 10_000_000;

    @Override
    public ResourceGroup create(long memoryBytes, int processes) {
        return new Watched();
    }

    @Override
    public String name() {
        return "rlimits";
    }

    @Override
    public void close() {
        // holds nothing
    }

    /// A process and its descendants. Reads `/proc` directly if possible, because the JDK scans every process on
    /// the computer, which takes longer than most tests.
    static List<ProcessHandle> tree(ProcessHandle root) {
        if (!KERNEL_LISTS_CHILDREN) {
            return Stream.concat(Stream.of(root), root.descendants()).toList();
        }
        var found = new ArrayList<ProcessHandle>();
        if (root.isAlive()) { // or its number may belong to somebody else by now
            found.add(root);
        }
        for (int i = 0; i < found.size(); i++) {
            Path threads = Path.of("/proc/" + found.get(i).pid() + "/task");
            for (String thread : Objects.requireNonNullElse(threads.toFile().list(), new String[0])) {
                children(threads.resolve(thread))
                        .filter(child -> !found.contains(child))
                        .forEach(found::add);
            }
        }
        return found;
    }

    private static Stream<ProcessHandle> children(Path thread) {
        try {
            return Stream.of(Files.readString(thread.resolve("children")).split("\\s"))
                    .filter(word -> !word.isBlank())
                    .flatMap(pid -> ProcessHandle.of(Long.parseLong(pid)).stream());
        } catch (IOException e) {
            return Stream.empty(); // the thread has ended
        }
    }

    private static final class Watched implements ResourceGroup {
        private @Nullable ProcessHandle process;
        private long baselineBytes;
        private long peakBytes;
        private long cpuNanosMax;
        private long lookedAt = System.nanoTime() - TICK_NANOS;

        @Override
        public List<Path> membership() {
            return List.of();
        }

        @Override
        public void started(ProcessHandle started) {
            process = started;
        }

        private List<ProcessHandle> all() {
            ProcessHandle root = process;
            return root == null ? List.of() : tree(root);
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
            long nanos = 0;
            long bytes = 0;
            for (ProcessHandle each : all()) {
                nanos += each.info().totalCpuDuration().orElse(Duration.ZERO).toNanos();
                bytes += 1024 * statusKib(each.pid(), "VmRSS:");
            }
            cpuNanosMax = Math.max(cpuNanosMax, nanos); // a process that ended is no longer counted
            peakBytes = Math.max(peakBytes, bytes);
            lookedAt = System.nanoTime();
            return bytes;
        }

        private static long statusKib(long pid, String field) {
            try {
                for (String line :
                        Files.readAllLines(Path.of("/proc/" + pid + "/status"), StandardCharsets.ISO_8859_1)) {
                    if (line.startsWith(field)) {
                        return Long.parseLong(line.replaceAll("\\D", ""));
                    }
                }
            } catch (IOException e) {
                return 0;
            }
            return 0;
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
            return false;
        }

        @Override
        public void killMembers() {
            // members aren't tracked without cgroups
        }

        @Override
        public void close() {
            // nothing to release
        }
    }
}
