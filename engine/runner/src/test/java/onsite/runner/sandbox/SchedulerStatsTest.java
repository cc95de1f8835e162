package onsite.runner.sandbox;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

@EnabledOnOs(OS.LINUX)
@Timeout(60)
class SchedulerStatsTest {
    @Test
    void aProcessIsAwakeWhileItWorksAndNotOnceItSleeps() throws Exception {
        String script = "trap 'exec sleep 600' TERM; echo; while :; do :; done";
        Process process = new ProcessBuilder("sh", "-c", script).start();
        try {
            assertThat(process.getInputStream().read()).isEqualTo('\n');
            assertThat(isAwake(process)).isTrue();

            process.toHandle().destroy();
            while (isAwake(process)) {
                Thread.sleep(10);
            }
            assertThat(process.isAlive()).isTrue();
        } finally {
            process.destroyForcibly().waitFor();
        }
        assertThat(isAwake(process)).isFalse();
    }

    private static boolean isAwake(Process process) {
        return SchedulerStats.isAnyAwake(LongStream.of(process.pid()));
    }
}
