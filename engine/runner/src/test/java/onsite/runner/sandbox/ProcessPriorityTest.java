package onsite.runner.sandbox;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

@EnabledOnOs(OS.LINUX)
class ProcessPriorityTest {
    private static final int NICE_FIELD = 18;

    /// Without root, Linux refuses to change sessions that quickly one after the other.
    @RepeatedTest(3)
    void aProcessInItsOwnSessionGetsTheLowestPriority() throws Exception {
        Process process = new ProcessBuilder("setsid", "sh", "-c", "echo; read line").start();
        try {
            assertThat(process.getInputStream().read()).isEqualTo('\n');

            ProcessPriority.lower(process.toHandle());

            String stat = Files.readString(Path.of("/proc/" + process.pid() + "/stat"));
            assertThat(stat.split(" ", -1)[NICE_FIELD]).isEqualTo("19");
        } finally {
            process.destroyForcibly();
        }
    }
}
