package onsite.app.exercises.labs;

import static onsite.app.Ran.assertRefused;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Clock;
import java.time.Duration;
import java.util.Map;
import java.util.OptionalInt;
import onsite.app.Ran;
import onsite.labs.maelstrom.ConsistencyModel;
import onsite.labs.maelstrom.RunSettings;
import onsite.labs.maelstrom.Topology;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

class MaelstromCommandTest {
    /// Appends its argument to each echo.
    private static final String ECHO = """
            #!/usr/bin/env python3
            import json, sys
            for line in sys.stdin:
                asked = json.loads(line)
                body = asked["body"]
                print("got", body["type"], "\\x1b[2J", file=sys.stderr)
                answer = {"type": body["type"] + "_ok", "in_reply_to": body["msg_id"], "echo": body.get("echo", "") + "".join(sys.argv[1:])}
                print(json.dumps({"src": asked["dest"], "dest": asked["src"], "body": answer}), flush=True)
            """;

    @TempDir
    private Path home;

    @TempDir
    private Path folder;

    private Ran run(String words) {
        return Ran.of(Map.of(), home, home, Clock.systemUTC(), _ -> 0, ("lab run " + words).split(" "));
    }

    private Path node(String permissions) throws IOException {
        return Files.setPosixFilePermissions(
                Files.writeString(folder.resolve("node.py"), ECHO), PosixFilePermissions.fromString(permissions));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
                    --bin sh                                        | Name a workload
                    lin-tso --bin sh                                | Onsite has no workload lin-tso. Use one of: echo, unique-ids,
                    echo --bin ./nowhere                            | There is no program ./nowhere.
                    echo --bin /                                    | is a folder
                    echo --bin sh stray                             | stray isn't an option
                    echo --bin sh --node-count 0                    | --node-count must be a whole number from 1 to 100, not 0.
                    echo --bin sh --concurrency 2x                  | --concurrency must be a whole number
                    echo --bin sh --rate NaN                        | --rate must be a number
                    echo --bin sh --availability 2                  | --availability must be a number from 0 to 1, not 2.
                    echo --bin sh --nemesis kill                    | Onsite has no nemesis kill.
                    echo --bin sh --nodes n1,n1                     | --nodes must be up to 100 different names
                    echo --bin sh --nodes n1,                       | --nodes must be up to 100 different names
                    echo --bin sh --nodes n1,c1                     | c1 is the name of a client or a service.
                    echo --bin sh --nodes lin-kv                    | lin-kv is the name of a client or a service.
                    echo --bin sh --test-count 0                    | --test-count must be a whole number
                    kafka --bin sh --max-writes-per-key 0           | --max-writes-per-key must be a whole number
                    echo --bin sh --node n1 --node n2               | Onsite has no --node or --nodes-file. Use --nodes
                    echo --bin sh --no-ssh                          | Onsite has no SSH options
                    echo --bin sh --username me                     | Onsite has no SSH options
                    echo --bin sh --logging-json                    | Onsite has no --logging-json. Use --json
                    -w echo --bin sh --consistency-models read-atomic | Onsite has no consistency model read-atomic.
                    """)
    void badUsageGetsOneSentence(String words, String sentence) {
        assertRefused(run(words), sentence);
    }

    @Test
    void aScriptMustBeExecutable() throws IOException {
        assertRefused(run("echo --bin " + node("rw-r--r--")), "isn't executable");
    }

    @Test
    void anOptionThatOnlyMaelstromHasIsRefusedByName() {
        Ran ran = run("echo --bin sh --leave-db-running");

        assertThat(ran.err()).contains("--leave-db-running");
        assertThat(ran.exit()).isEqualTo(2);
    }

    @Test
    void acceptsTheOptionsOfGossipGlomers() {
        String words =
                "--node-count 3 --concurrency 2n --availability total --nemesis partition --latency 100 --topology tree4 --consistency-models read-committed,read-uncommitted";

        RunSettings settings = CommandLine.populateCommand(new MaelstromOptions(), words.split(" "))
                .settings("txn-rw-register");

        assertThat(settings.clients()).isEqualTo(6);
        assertThat(settings.availability()).isEqualTo(1);
        assertThat(settings.links().latency()).isEqualTo(Duration.ofMillis(100));
        assertThat(settings.links().partitionInterval()).isPresent();
        assertThat(settings.topology()).isEqualTo(Topology.TREE4);
        assertThat(settings.consistency()).isEqualTo(ConsistencyModel.READ_COMMITTED);
    }

    @Test
    void acceptsTheOptionsOfMaelstromsTutorial() {
        String words = "--nodes a,b --concurrency 3n --key-count 2 --max-writes-per-key 16 --max-txn-length 7";

        RunSettings settings = CommandLine.populateCommand(new MaelstromOptions(), words.split(" "))
                .settings("txn-list-append");

        assertThat(settings.nodes()).containsExactly("a", "b");
        assertThat(settings.clients()).isEqualTo(6);
        assertThat(settings.keys()).isEqualTo(new RunSettings.Keys(2, OptionalInt.of(16), 7));
        assertThat(CommandLine.populateCommand(new MaelstromOptions(), "--node-count", "1", "--nodes", "a,b")
                        .settings("echo")
                        .nodes())
                .containsExactly("n0");
    }

    @Test
    @Tag("long")
    void repeatsUntilARunIsNotValidAndLogsMessages() throws IOException {
        String words = "echo --nodes solo --time-limit 0.1 --test-count 2 --bin " + node("rwxr-xr-x");

        Ran valid = run(words + " --log-net-send");
        assertThat(valid.exit()).as(valid.out() + valid.err()).isZero();
        assertThat(valid.out()).containsSubsequence("Run 1 of 2\nValid", "Run 2 of 2\nValid");
        assertThat(valid.err())
                .contains("sent ", "c1 to solo: {\"type\":\"echo\"", "solo to c1: ")
                .doesNotContain("recv ");

        Ran invalid = run(words + " --json --log-net-recv -- !");
        assertThat(invalid.exit()).isEqualTo(1);
        assertThat(invalid.out()).hasLineCount(1).contains("\"run\":1");
        assertThat(invalid.err())
                .contains("recv ", "c1 to solo: ", "solo to c1: ")
                .doesNotContain("sent ");
    }

    @Test
    @Tag("slow")
    void exitsWith0ForValid1ForInvalidAnd2ForUnknown() throws IOException {
        String words = "echo --node-count 1 --time-limit 0.3 --bin " + node("rwxr-xr-x");

        Ran valid = run(words + " --json");
        JsonNode json = new ObjectMapper().readTree(valid.out());
        assertThat(valid.exit()).as(valid.out() + valid.err()).isZero();
        assertThat(json.path("result").asText()).isEqualTo("valid");
        assertThat(json.at("/requests/ok").asInt()).isPositive();
        assertThat(json.at("/network/messagesPerRequest").isNumber()).isTrue();
        assertThat(json.at("/latencyMillis/median").isNumber()).isTrue();

        Ran invalid = run(words + " --log-stderr -- --json");
        assertThat(invalid.exit()).isEqualTo(1);
        assertThat(invalid.out())
                .startsWith("Invalid\nn0 echoed \"Hello 0--json\"")
                .contains("got echo")
                .doesNotContain("\u001b");

        Ran unknown = run("echo --node-count 1 --bin false");
        assertThat(unknown.exit()).isEqualTo(2);
        assertThat(unknown.out()).startsWith("Unknown\nn0 exited with status 1 before it answered init.");
    }
}
