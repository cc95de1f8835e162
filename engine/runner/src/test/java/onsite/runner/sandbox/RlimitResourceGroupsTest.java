package onsite.runner.sandbox;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/// Whoever isn't root usually has no control groups, and is measured this way.
@EnabledOnOs(OS.LINUX)
@Timeout(120)
class RlimitResourceGroupsTest {
    private static final long MEGABYTE = 1 << 20;

    /// Runs a script three processes deep. It ends with its input.
    private static Process nested(String script) throws IOException {
        return new ProcessBuilder("sh", "-c", "sh -c 'sh -c \"$0\"; :' \"$0\"; :", script).start();
    }

    private static void awaitLine(Process process) throws IOException {
        assertThat(process.inputReader(StandardCharsets.UTF_8).readLine()).isNotNull();
    }

    private static void sendLine(Process process) throws IOException {
        process.getOutputStream().write('\n');
        process.getOutputStream().flush();
    }

    private static void end(Process process) throws IOException, InterruptedException {
        process.getOutputStream().close();
        process.waitFor();
    }

    @Test
    void findsWhatAnyThreadStartedAtAnyDepth() throws Exception {
        try (var thread = Executors.newSingleThreadExecutor()) {
            Process process = thread.submit(() -> nested("echo; read x")).get();
            awaitLine(process);

            assertThat(RlimitResourceGroups.tree(process.toHandle())).hasSize(3);
            assertThat(RlimitResourceGroups.tree(ProcessHandle.current()))
                    .contains(process.toHandle())
                    .containsAll(process.descendants().toList());

            end(process);
            assertThat(RlimitResourceGroups.tree(process.toHandle())).isEmpty();
        }
    }

    @Test
    void countsWhatAGrandchildUsesAndRemembersItAfterItsEnd() throws Exception {
        Process process = nested("""
                        echo; read x
                        text=0123456789abcdef; i=0
                        while [ $i -lt 20 ]; do text=$text$text; i=$((i + 1)); done
                        while [ $i -lt 200000 ]; do i=$((i + 1)); done
                        echo; read x
                        """);
        ResourceGroup group = new RlimitResourceGroups().create(256 * MEGABYTE, 8);
        group.started(process.toHandle());
        awaitLine(process);
        group.beginMemoryMeasurement();

        sendLine(process);
        awaitLine(process);

        assertThat(group.memoryBytesMax()).isGreaterThan(15 * MEGABYTE);
        long used = group.cpuNanos();
        assertThat(used).isPositive();
        end(process);
        assertThat(group.memoryBytesMax()).isGreaterThan(15 * MEGABYTE);
        assertThat(group.cpuNanos()).isGreaterThanOrEqualTo(used);
    }
}
