package onsite.app.exercises.coding;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.Map;
import onsite.app.Ran;
import onsite.app.TestContent;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CompletionCommandTest {
    private static final String COMPLETE = """
            source ./script; complete -p onsite ./onsite >/dev/null
            COMP_WORDS=($0); COMP_CWORD=$((${#COMP_WORDS[@]} - 1)); _onsite; echo "${COMPREPLY[*]}"
            """;

    @TempDir
    private static Path home;

    @BeforeAll
    static void writeTheScript() throws IOException {
        Ran ran = Ran.of(Map.of(), home, TestContent.FEW, Clock.systemUTC(), _ -> 0, "completion", "bash");
        Files.writeString(home.resolve("script"), ran.out());
    }

    /// Without an offer, bash completes files.
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ./onsite sub                        | submit
            onsite lab rep                      | replay
            onsite judge a.py --no              | --no-explain
            onsite start two-s                  | two-sum
            onsite start --lang go two-s        | two-sum
            onsite start two-sum --lang ja      | java javascript
            onsite lab play --lang = ja         | java
            onsite watch --submit --problem two-s | two-sum
            onsite judge --json two-s           | ''
            onsite start --dir two-s            | ''
            """)
    void bashCompletesTheLastWord(String line, String offers) throws IOException {
        Process bash = new ProcessBuilder("bash", "-c", COMPLETE, line)
                .directory(home.toFile())
                .redirectErrorStream(true)
                .start();

        assertThat(new String(bash.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip())
                .isEqualTo(offers);
    }
}
