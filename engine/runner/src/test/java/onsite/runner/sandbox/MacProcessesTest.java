package onsite.runner.sandbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.lang.foreign.Arena;
import java.lang.foreign.SymbolLookup;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// A small C library stands in for macOS's, with its struct and Apple Silicon's clock.
@Tag("slow")
class MacProcessesTest {
    private static final String LIBRARY = """
            #include <stdint.h>
            #include <unistd.h>
            struct rusage_info_v0 {
                uint8_t uuid[16];
                uint64_t user_time, system_time, idle_wakeups, interrupt_wakeups, pageins, wired_size,
                        resident_size, phys_footprint, start_time, exit_time;
            };
            int mach_timebase_info(uint32_t *fraction) { fraction[0] = 125; fraction[1] = 3; return 0; }
            int proc_pid_rusage(int pid, int flavor, struct rusage_info_v0 *info) {
                if (flavor != 0 || pid == getpid()) return -1;
                *info = (struct rusage_info_v0) {
                    .user_time = 24000000, .system_time = 12000000, .resident_size = 1, .phys_footprint = 600 << 20};
                return 0;
            }
            """;

    @Test
    @Timeout(120)
    @SuppressWarnings("restricted")
    void aProcessIsChargedItsTimeAndKilledForItsMemory(@TempDir Path folder) throws Exception {
        assumeTrue(ExecutableFinder.find("gcc").isPresent(), "needs gcc");
        Path source = Files.writeString(folder.resolve("system.c"), LIBRARY);
        Path library = folder.resolve("system.so");
        assertThat(ExecutableFinder.outputOf(List.of("gcc", "-shared", "-fPIC", "-o", "" + library, "" + source)))
                .isPresent();
        var mac = new MacProcesses(SymbolLookup.libraryLookup(library, Arena.ofAuto()));
        assertThat(mac.usage(ProcessHandle.current())).isEqualTo(ProcessUsage.NONE);

        Process process = new ProcessBuilder("sh", "-c", "read line").start();
        var group = new PolledResourceGroup(256 << 20, List::of, mac::usage);
        group.started(process.toHandle());

        assertThat(process.waitFor()).isEqualTo(128 + 9);
        assertThat(group.outOfMemory()).isTrue();
        assertThat(group.cpuNanos()).isEqualTo(1_500_000_000L);
    }
}
