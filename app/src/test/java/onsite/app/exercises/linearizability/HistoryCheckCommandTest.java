package onsite.app.exercises.linearizability;

import static onsite.app.Ran.assertRefused;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import onsite.app.Ran;
import onsite.app.platform.text.Terminal;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HistoryCheckCommandTest {
    private static final Path EXAMPLES = Path.of("../docs/histories");

    @TempDir
    private Path directory;

    private Ran check(String model, Path file, String... options) {
        String[] words = {"history", "check", "--model", model, file.toString()};
        return Ran.of(
                Map.of(),
                directory,
                directory,
                Clock.systemUTC(),
                port -> 0,
                IntStream.range(0, words.length + options.length)
                        .mapToObj(i -> i < words.length ? words[i] : options[i - words.length])
                        .toArray(String[]::new));
    }

    private Path file(String... lines) throws IOException {
        return Files.write(directory.resolve("history.jsonl"), List.of(lines));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "register | register.jsonl | 0 | Linearizable: an order of all 7 operations",
                "register | stale-read.jsonl | 1 | Client 2 read 1 after client 1 had written 2",
                "queue | queue.jsonl | 1 | Client 1 dequeued \"b\", but \"a\" was ahead of it",
                "counter | counter.jsonl | 1 | Client 2 read 1, but the counter was 2 by then.",
            })
    void explainsTheExamples(String model, String name, int exit, String words) {
        Ran ran = check(model, EXAMPLES.resolve(name));

        assertThat(ran.exit()).as(ran.err()).isEqualTo(exit);
        assertThat(ran.out().lines().collect(Collectors.joining(" "))).contains(words);
        assertThat(ran.out().lines()).allMatch(line -> line.length() <= Terminal.WIDTH);
    }

    /// Bad usage has the same exit code, but prints nothing to standard output.
    @Test
    void saysWhenItCannotTell() {
        Ran ran = check("counter", EXAMPLES.resolve("undecided.jsonl"), "--seconds", "1");

        assertThat(ran.exit()).isEqualTo(2);
        assertThat(ran.out()).startsWith("Undecided: ");
    }

    @Test
    void printsOneObject() throws IOException {
        Ran ran = check("register", EXAMPLES.resolve("stale-read.jsonl"), "--json");

        JsonNode report = new ObjectMapper().readTree(ran.out());
        assertThat(ran.exit()).isEqualTo(1);
        assertThat(report.path("result").asText()).isEqualTo("violation");
        assertThat(report.path("operations").asInt()).isEqualTo(6);
        assertThat(report.path("proof").findValuesAsText("line")).containsExactly("6", "9");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '#',
            value = {
                "read | This line isn't valid JSON.",
                "[1] | Each line must be a JSON object, such as {\"process\":0,…}.",
                "{\"process\":\"a\"} | \"process\" must be the number of a client, such as 0.",
                "{\"process\":1,\"type\":\"invoke\"} | \"f\" is missing: it names the operation, such"
                        + " as \"read\".",
                "{\"process\":1,\"type\":\"invoke\",\"f\":\"pop\"} | A register has read and write," + " not pop.",
                "{\"process\":1,\"type\":\"ok\",\"f\":\"read\"} | Process 1 hasn't started an"
                        + " operation that could end here.",
                "{\"process\":0,\"type\":\"invoke\",\"f\":\"read\"} | Process 0 can't start another"
                        + " operation before its read from line 1 has ended.",
                "{\"process\":0,\"type\":\"done\"} | \"type\" must be invoke, ok, fail or info, not" + " done.",
                "{\"process\":0,\"type\":\"ok\",\"f\":\"write\"} | Process 0 started another operation"
                        + " in line 1: read.",
                "{\"process\":0,\"type\":\"ok\",\"time\":4} | This happened before the line above it."
                        + " Sort the lines by time.",
            })
    void namesTheLineOfAMistake(String line, String sentence) throws IOException {
        Path file = file("{\"process\":0,\"type\":\"invoke\",\"f\":\"read\",\"time\":5}", "", line);

        assertRefused(check("register", file), file + ":3: " + sentence);
    }

    @Test
    void namesTheModelsAndMissingFiles() throws IOException {
        assertRefused(
                check("stack", file()),
                "There is no model stack. Use one of: cas-register, counter, kv, queue, register," + " set.");
        Path missing = directory.resolve("missing.jsonl");
        assertRefused(check("set", missing), "There is no file " + missing + ".");
    }
}
