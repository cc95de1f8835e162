package onsite.app.exercises.coding;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.Map;
import onsite.app.Ran;
import onsite.app.TestContent;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// An exercise's name without a stage means its last stage.
@Tag("slow")
class DefaultStageTest {
    @TempDir
    private Path home;

    @Test
    void codeThatDoesNotCompileAtTheLastStageIsPointedToTheFirst(@TempDir Path folder) throws IOException {
        Files.writeString(folder.resolve("ParkingLot.java"), "class ParkingLot {}");

        Ran ran = run("judge", "--problem", "object:parking-lot", folder.toString());

        assertThat(ran.out()).contains("Onsite judged the last stage.", "--stage 1");
    }

    @Test
    void theHelpNamesTheDefault() {
        assertThat(run("judge", "--help").out()).containsIgnoringWhitespaces("a name without a stage means the last");
    }

    private Ran run(String... words) {
        return Ran.of(
                Map.of("ONSITE_HOME", home.toString()), home, TestContent.FEW, Clock.systemUTC(), port -> port, words);
    }
}
