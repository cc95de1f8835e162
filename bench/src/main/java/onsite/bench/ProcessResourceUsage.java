package onsite.bench;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/// The resource usage of a server and all its child processes.
///
/// @param residentBytes physical memory; a shared page is counted once (proportional set size)
/// @param serverDescriptors open file descriptors of the server itself
record ProcessResourceUsage(int processes, long residentBytes, long serverBytes, int serverDescriptors) {

    static ProcessResourceUsage of(ProcessHandle server) throws IOException {
        List<ProcessHandle> all =
                Stream.concat(Stream.of(server), server.descendants()).toList();
        long bytes = 0;
        for (ProcessHandle process : all) {
            bytes += residentBytes(process.pid());
        }
        int descriptors = Folders.list(Path.of("/proc/" + server.pid() + "/fd")).size();
        return new ProcessResourceUsage(all.size(), bytes, residentBytes(server.pid()), descriptors);
    }

    /// Falls back on the resident set size if this account may not read the process's mappings.
    private static long residentBytes(long pid) {
        long proportional = bytes(pid, "smaps_rollup", "Pss:");
        return proportional > 0 ? proportional : bytes(pid, "status", "VmRSS:");
    }

    private static long bytes(long pid, String file, String field) {
        try (Stream<String> lines = Files.lines(Path.of("/proc/" + pid, file))) {
            return lines.filter(line -> line.startsWith(field))
                    .mapToLong(line -> Long.parseLong(line.replaceAll("\\D", "")) << 10)
                    .sum();
        } catch (IOException | java.io.UncheckedIOException e) {
            return 0; // it's closed to us, or has ended meanwhile
        }
    }
}
