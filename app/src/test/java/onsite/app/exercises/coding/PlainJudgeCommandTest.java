package onsite.app.exercises.coding;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Stream;
import onsite.app.platform.command.CommandContext;
import onsite.app.platform.text.Terminal;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

class PlainJudgeCommandTest {
    private static final List<String> WORDS = List.of(
            "a.py",
            "../my files/B.java",
            "two-sum",
            "go",
            "true",
            "--json",
            "--no-explain",
            "--lang",
            "--problem",
            "--problem=x",
            "--stage",
            "--",
            "-h",
            "@words",
            "",
            "\"a\"");

    @Test
    void whatItReadsWithoutPicocliIsWhatPicocliReads() {
        var context = new CommandContext(
                Terminal.of(System.out, System.err, false, false, Map.of()),
                Map.of(),
                Path.of("home"),
                Path.of("content"),
                Optional.empty(),
                Clock.systemUTC(),
                List.of());
        var random = new Random(1);
        int read = 0;
        for (int i = 0; i < 1_500; i++) {
            List<String> words = random.ints(random.nextInt(6), 0, WORDS.size())
                    .mapToObj(WORDS::get)
                    .toList();
            Optional<JudgeCommand> plain = JudgeCommand.ofPlain(
                    context, Stream.concat(Stream.of("judge"), words.stream()).toArray(String[]::new));
            if (plain.isPresent()) {
                read++;
                var parsed = new JudgeCommand(context);
                new CommandLine(parsed).parseArgs(words.toArray(String[]::new));
                assertThat(plain.get())
                        .as("%s", words)
                        .usingRecursiveComparison()
                        .ignoringFields("surroundings")
                        .isEqualTo(parsed);
            }
        }
        assertThat(read).isGreaterThan(100);
    }
}
