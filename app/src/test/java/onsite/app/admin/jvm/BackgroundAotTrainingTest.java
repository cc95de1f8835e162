package onsite.app.admin.jvm;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(60)
class BackgroundAotTrainingTest {
    @TempDir
    private Path folder;

    @Test
    void theTrainingPausesOnceForEachVerdict() throws Exception {
        Path launcher = Files.writeString(
                folder.resolve("onsite"), "read -r first; read -r second; echo \"$1 $first $second\" > \"$0.log\"\n");
        var polls = new AtomicInteger();

        new BackgroundAotTraining(launcher.toString(), () -> polls.incrementAndGet() <= 3).run();

        assertThat(folder.resolve("onsite.log")).hasContent("--train-in-background STOP CONT");
    }
}
