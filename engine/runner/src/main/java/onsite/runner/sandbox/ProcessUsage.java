package onsite.runner.sandbox;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.Function;

/// What one process uses right now.
///
/// @param residentBytes including the program's files that are in memory
/// @param ownBytes without those files, which other processes share
record ProcessUsage(long cpuNanos, long residentBytes, long ownBytes) {
    static final ProcessUsage NONE = new ProcessUsage(0, 0, 0);

    /// Gives [#NONE] for a process that has ended.
    static final Function<ProcessHandle, ProcessUsage> OF_THIS_MACHINE =
            SandboxSelector.isMac() ? MacProcesses.ofThisMachine()::usage : ProcessUsage::onLinux;

    private static ProcessUsage onLinux(ProcessHandle process) {
        try {
            List<String> status =
                    Files.readAllLines(Path.of("/proc/" + process.pid() + "/status"), StandardCharsets.ISO_8859_1);
            long resident = bytes(status, "VmRSS:");
            long cpuNanos =
                    process.info().totalCpuDuration().orElse(Duration.ZERO).toNanos();
            return new ProcessUsage(cpuNanos, resident, resident - bytes(status, "RssFile:"));
        } catch (IOException _) {
            return NONE;
        }
    }

    /// Its own memory, counting only its share of the pages that it has had in common with others since a `fork`. This
    /// takes much longer to find out.
    ///
    /// @return empty if the system doesn't tell
    static OptionalLong proportionalBytes(ProcessHandle process) {
        try {
            List<String> totals = Files.readAllLines(Path.of("/proc/" + process.pid() + "/smaps_rollup"));
            long bytes = bytes(totals, "Pss_Anon:") + bytes(totals, "Pss_Shmem:");
            return bytes > 0 ? OptionalLong.of(bytes) : OptionalLong.empty();
        } catch (IOException _) {
            return OptionalLong.empty();
        }
    }

    private static long bytes(List<String> status, String field) {
        return status.stream()
                .filter(line -> line.startsWith(field))
                .mapToLong(line -> 1024 * Long.parseLong(line.replaceAll("\\D", "")))
                .sum();
    }

    ProcessUsage plus(ProcessUsage other) {
        return new ProcessUsage(
                cpuNanos + other.cpuNanos, residentBytes + other.residentBytes, ownBytes + other.ownBytes);
    }
}
