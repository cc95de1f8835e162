package onsite.bench;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/// Describes the machine that the benchmark runs on, and reads its CPU times.
final class MachineInfo {
    /// The columns of `/proc/stat` in which a core works: user, nice, system, irq and softirq.
    static final List<Integer> BUSY = List.of(1, 2, 3, 6, 7);

    private MachineInfo() {}

    static String description() throws IOException {
        return String.format(
                Locale.ROOT,
                "Measured on %s, on %d cores (%s), %d GiB, %s %s, JDK %s; load average at the end %.1f.",
                LocalDate.now(ZoneId.systemDefault()),
                Runtime.getRuntime().availableProcessors(),
                field("/proc/cpuinfo", "model name"),
                Long.parseLong(field("/proc/meminfo", "MemTotal").replaceAll("\\D", "")) >> 20,
                System.getProperty("os.name"),
                System.getProperty("os.version").replaceAll("-.*", ""),
                Runtime.version(),
                ManagementFactory.getOperatingSystemMXBean().getSystemLoadAverage());
    }

    /// The sum of these columns of `/proc/stat`, for all cores. Linux counts 100 ticks a second.
    static long ticks(List<Integer> columns) throws IOException {
        return sum(Files.readAllLines(Path.of("/proc/stat")).getFirst(), columns);
    }

    /// A process's own CPU time; 0 if it has ended.
    static double cpuSeconds(long pid) {
        return seconds(pid, List.of(11, 12));
    }

    /// The CPU time of a process's terminated children.
    static double childrenCpuSeconds(long pid) {
        return seconds(pid, List.of(13, 14));
    }

    private static double seconds(long pid, List<Integer> columns) {
        try {
            String stat = Files.readString(Path.of("/proc/" + pid + "/stat"));
            return sum(stat.substring(stat.lastIndexOf(')') + 2), columns) / 100.0;
        } catch (IOException e) {
            return 0; // it has just ended
        }
    }

    private static long sum(String line, List<Integer> columns) {
        String[] fields = line.split(" +", -1);
        return columns.stream().mapToLong(i -> Long.parseLong(fields[i])).sum();
    }

    private static String field(String file, String name) throws IOException {
        try (Stream<String> lines = Files.lines(Path.of(file))) {
            return lines.filter(line -> line.startsWith(name))
                    .findFirst()
                    .map(line -> line.substring(line.indexOf(':') + 1).strip())
                    .orElse("0");
        }
    }
}
