package onsite.app;

import static onsite.app.Ran.assertRefused;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Clock;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import onsite.app.platform.command.CommandContext;
import onsite.app.platform.text.Terminal;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// The command line with captured streams, the real judge and the real catalog.
@Tag("slow")
@Timeout(300)
class RootCommandTest {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final Path CONTENT = TestContent.FEW;
    private static final Path TWO_SUM = CONTENT.resolve("problems/two-sum/submissions");

    /// Shared, so that tests are generated and measured once.
    @TempDir
    private static Path home;

    @TempDir
    private Path directory;

    private static Ran run(Map<String, String> environment, String... words) {
        return Ran.of(environment, home, CONTENT, Clock.systemUTC(), port -> port == 7373 ? 0 : 40, words);
    }

    private static Ran run(String... words) {
        return run(Map.of("ONSITE_HOME", home.toString()), words);
    }

    @Test
    void everyCommandIsFoundAloneUnderItsOwnName(@TempDir Path temp) {
        CommandContext context = RecordedVersion.surroundings(temp, temp);
        Set<String> all = RootCommand.commandsFor(context, port -> port, "--help")
                .getSubcommands()
                .keySet();

        assertThat(all)
                .hasSizeGreaterThan(30)
                .filteredOn(name -> !name.equals("completion"))
                .allSatisfy(name -> assertThat(RootCommand.commandsFor(context, port -> port, name)
                                .getSubcommands())
                        .containsOnlyKeys(new HashSet<>(List.of("serve", name))));
    }

    @Test
    void theVersionKeepsItsFirstLineAndAddsTheCommit() throws Exception {
        String version = Patterns.find("<revision>(.+)</revision>", Files.readString(Path.of("../pom.xml")));
        assertThat(run("--version").out()).isEqualTo("Onsite " + version + "\ncommit unknown\n");
    }

    @BeforeAll
    static void contentIsThere() {
        assertThat(TWO_SUM).isDirectory();
    }

    @Test
    void problemsAreFoundByTheNamesThatPeopleKnow() throws Exception {
        Ran islands = run("problems", "number", "of", "islands");
        Ran limiter = run("problems", "rate", "limiter");

        assertThat(islands.out()).startsWith("grid-islands ").contains("1 problem");
        assertThat(limiter.out()).contains("question:rate-limiter ");
    }

    @Test
    void systemsHaveOptionsOfTheirOwn() {
        assertRefused(
                run("system", "run", "nothing", "--fanout", "write"),
                "There is no system nothing. See ./onsite system list.");
    }

    @Test
    void systemsNeedAFolder() {
        assertRefused(
                run("system", "run", "url-shortener", "--data", "pom.xml"),
                "Can't create the folder pom.xml for its data.");
    }

    @Test
    void anAcceptedFileExitsWithZero() throws Exception {
        Ran ran = run("judge", "--json", TWO_SUM.resolve("accepted/solution.py").toString());

        assertThat(ran.exit()).isZero();
        assertThat(ran.out()).hasLineCount(1);
        JsonNode json = JSON.readTree(ran.out());
        assertThat(json.get("verdict").textValue()).isEqualTo("AC");
        assertThat(json.get("problem").textValue()).isEqualTo("two-sum");
        assertThat(json.get("failure").isNull()).isTrue();
        assertThat(ran.err()).contains("running");
    }

    @Test
    void aStatedComplexityIsAnswered() throws Exception {
        String file = TWO_SUM.resolve("accepted/solution.py").toString();

        JsonNode json = JSON.readTree(
                run("judge", "--json", "--complexity", "2^n", file).out());
        Ran text = run("judge", "--complexity", "2^n", file);

        assertThat(json.at("/complexity/stated").textValue()).isEqualTo("2^n");
        assertThat(json.at("/complexity/statement").textValue()).isEqualTo("refuted");
        assertThat(text.exit()).isZero();
        assertThat(text.out()).contains("  ✗ You said O(2^n): refuted.", "  Extra memory: ");
        assertRefused(
                run("judge", "--complexity", "n!", file),
                "'n!' isn't a complexity that Onsite knows. Use one of 1, log n, n, n log n, n^2,");
    }

    @Test
    void aWrongOneExitsWithOneAndShowsItsTest() throws Exception {
        Ran ran =
                run("judge", TWO_SUM.resolve("wrong_answer/answers_amounts.py").toString());

        assertThat(ran.exit()).isEqualTo(1);
        assertThat(ran.out())
                .startsWith("✗ Wrong Answer")
                .contains("  Input     nums = ", "  Expected  [", "  Actual    ")
                .doesNotContain("\u001b");
    }

    @Test
    void theVerdictIsPrintedBeforeItIsExplained() throws Exception {
        var screen = new ByteArrayOutputStream();
        var stream = new PrintStream(screen, true, StandardCharsets.UTF_8);
        Map<String, String> environment = Map.of("ONSITE_HOME", home.toString());
        var context = new CommandContext(
                Terminal.of(stream, stream, false, false, environment),
                environment,
                home,
                CONTENT,
                Optional.of(TestContent.snapshotOf(CONTENT)),
                Clock.systemUTC(),
                FeatureRegistry.ALL);

        RootCommand.run(
                context,
                port -> 0,
                "judge",
                TWO_SUM.resolve("wrong_answer/answers_amounts.py").toString());

        assertThat(screen.toString(StandardCharsets.UTF_8).lines().map(line -> line.split("  ")[0]))
                .containsOnlyOnce("✗ Wrong Answer")
                .containsSubsequence("✗ Wrong Answer", "looking for an explanation");
        assertThat(screen.toString(StandardCharsets.UTF_8))
                .containsSubsequence("looking for an explanation", "  Smallest  nums = ");
    }

    @Test
    void aCompileErrorShowsTheLineWithACaret() throws Exception {
        Path file = Files.writeString(directory.resolve("Solution.java"), "class Solution {\n  int x = \"a\";\n}\n");

        Ran ran = run("judge", "--problem", "two-sum", file.toString());

        assertThat(ran.exit()).isEqualTo(1);
        assertThat(ran.out()).startsWith("✗ Compile Error").contains("     2 |   int x = \"a\";", "^");
    }

    @Test
    void theProblemIsFoundFromTheFolderThatStartMade() throws Exception {
        Path folder = directory.resolve("two-sum");

        Ran started = run("start", "two-sum", "--lang", "python", "--dir", folder.toString());

        Path file = folder.resolve("solution.py");
        assertThat(started.exit()).isZero();
        assertThat(started.out()).contains("Wrote " + file, "./onsite judge " + file);
        Files.copy(TWO_SUM.resolve("accepted/solution.py"), file, StandardCopyOption.REPLACE_EXISTING);
        assertThat(run("judge", file.toString()).exit()).isZero();
    }

    @Test
    void startWritesOverNothing() throws Exception {
        Path file = Files.writeString(directory.resolve("Solution.java"), "mine");

        assertRefused(run("start", "two-sum", "--lang", "java", "--dir", directory.toString()), "already exists");
        assertThat(file).hasContent("mine");
    }

    @Test
    void whatCantBeJudgedIsSaidInOneSentence() throws Exception {
        Path good = TWO_SUM.resolve("accepted/Solution.java");
        Path empty = Files.writeString(directory.resolve("empty.java"), "");
        Path large = Files.write(directory.resolve("large.java"), new byte[10_000_000]);
        Path binary = Files.write(directory.resolve("binary.java"), new byte[] {(byte) 0xca, (byte) 0xfe, 1});
        Path zero = Files.write(directory.resolve("zero.java"), new byte[] {'a', 0, 'b'});
        Path text = Files.writeString(directory.resolve("notes.txt"), "x");

        assertRefused(run("judge", "--problem", "tow-sum", good.toString()), "did you mean two-sum?");
        assertRefused(run("judge", "--problem", "zebra", good.toString()), "There's no problem called 'zebra'");
        assertRefused(run("judge", "--lang", "cobol", good.toString()), "'cobol' isn't a language");
        assertRefused(run("judge", "--problem", "two-sum", empty.toString()), "the submission is empty");
        assertRefused(run("judge", "--problem", "two-sum", large.toString()), "10000000 bytes");
        assertRefused(run("judge", "--problem", "two-sum", binary.toString()), "is binary");
        assertThat(run("judge", "--problem", "two-sum", zero.toString()).err())
                .startsWith("zero.java is binary: a submission is text in UTF-8.");
        assertRefused(run("judge", "--problem", "two-sum", text.toString()), "Which language is notes.txt?");
        assertRefused(run("judge", "--problem", "two-sum", directory.toString()), "is a folder");
        assertRefused(run("judge", directory.resolve("none.java").toString()), "There is no file");
        assertRefused(run("judge", Files.copy(good, directory.resolve("A.java")).toString()), "--problem SLUG");
        assertRefused(run("judge", "--package", directory.toString(), good.toString()), "no problem.yaml");
        assertRefused(run("problems", "--difficulty", "mild"), "'mild' isn't a difficulty");
        assertRefused(run("problems", "--topic", "knitting"), "No problem has the topic 'knitting'");
        assertRefused(run("--port", "70000"), "0 to 65535");
    }

    @Test
    void aHomeThatCantBeUsedIsSaidSo() throws Exception {
        Path file = Files.writeString(directory.resolve("home"), "");

        assertRefused(
                run(
                        Map.of("ONSITE_HOME", file.toString()),
                        "judge",
                        TWO_SUM.resolve("accepted/solution.py").toString()),
                "can't be read and written");
    }

    @Test
    void aFileInThePlaceOfTheCacheIsNamed() throws Exception {
        Path home = Files.createDirectory(directory.resolve("crowded"));
        Path file = Files.writeString(home.resolve("cache"), "");

        assertRefused(
                run(
                        Map.of("ONSITE_HOME", home.toString()),
                        "judge",
                        TWO_SUM.resolve("accepted/solution.py").toString()),
                "needs a folder that it can write to at " + file);
    }

    @Test
    void misuseShowsTheWayToHelp() {
        for (String[] words : List.of(
                new String[] {"judge"},
                new String[] {"juge", "x"},
                new String[] {"start", "two-sum"},
                new String[] {"content"},
                new String[] {"memory"},
                new String[] {"--port", "many"})) {
            Ran ran = run(words);
            assertThat(ran.exit()).isEqualTo(2);
            assertThat(ran.out()).isEmpty();
            assertThat(ran.err()).contains("--help").hasLineCount(2);
        }
    }

    @Test
    void helpFitsTheTerminal() {
        for (String command : List.of(
                "serve",
                "judge",
                "problems",
                "start",
                "watch",
                "content",
                "memory",
                "plan",
                "today",
                "worker",
                "doctor",
                "export",
                "import")) {
            Ran ran = run(command, "--help");
            assertThat(ran.exit()).as(command).isZero();
            assertThat(ran.out().lines()).as(command).allMatch(line -> line.length() <= Terminal.WIDTH);
        }
        assertThat(run("--help").out()).contains("Usage: onsite");
    }

    @Test
    void servingIsWhatHappensWithoutACommand() {
        assertThat(run().exit()).isZero();
        assertThat(run("serve").exit()).isZero();
        assertThat(run("serve", "--port", "8080").exit()).isEqualTo(40);
    }

    @Test
    void problemsAreListedForPeopleAndForScripts() throws Exception {
        Ran people = run("problems", "--difficulty", "easy");
        assertThat(people.out()).contains("two-sum").contains("easy").doesNotContain("medium");
        assertThat(people.out().lines()).allMatch(line -> line.length() <= Terminal.WIDTH);

        JsonNode list = JSON.readTree(run("problems", "--json").out());
        JsonNode twoSum = list.get(list.findValuesAsText("slug").indexOf("two-sum"));
        assertThat(twoSum.properties())
                .extracting(Map.Entry::getKey)
                .containsExactly("slug", "name", "difficulty", "category", "topics", "languages", "bound");
        assertThat(twoSum.at("/bound/time").textValue()).isEqualTo("n");
        assertThat(twoSum.at("/bound/variables/n").textValue()).isNotBlank();
    }

    @Test
    void randomProblemIsOneOfTheChosen() throws IOException {
        JsonNode problems = JSON.readTree(
                run("problems", "--topic", "trie", "--random", "--json").out());
        assertThat(problems).hasSize(1);
        assertThat(problems.get(0).get("topics").toString()).contains("\"trie\"");
    }

    @Test
    void anExportIsReadBack() throws Exception {
        Path file = directory.resolve("mine.json");

        assertThat(run("export", file.toString()).exit()).isZero();
        assertThat(JSON.readTree(file.toFile()).get("format").textValue()).isEqualTo("onsite-export");
        assertThat(JSON.readTree(run("export", "-").out()).has("submissions")).isTrue();
        assertThat(run("import", file.toString()).out()).startsWith("Everything in this export is already here.");
        Files.writeString(file, "{\"format\":");
        assertRefused(run("import", file.toString()), "Nothing was imported");
        assertRefused(run("import", directory.resolve("none").toString()), "There is no file");
        assertRefused(run("export", directory.resolve("no/such/folder.json").toString()), "can't be written");
    }

    @Test
    void doctorNamesTheSandboxAndEveryToolchain() {
        Ran ran = run("doctor");

        assertThat(ran.exit()).isZero();
        assertThat(ran.out().lines().map(line -> line.split(" ")[0]))
                .contains("sandbox", "java", "python", "go", "home", "content");
        assertThat(ran.out()).contains("network    self-test passed");
    }

    @Test
    void watchJudgesAFolderAgainWhenOneOfItsFilesChanges() throws Exception {
        Path folder = directory.resolve("bank-import");
        run("start", "squash:bank-import", "--dir", folder.toString());
        var lines = new Lines();
        Thread watching = watch(lines, "watch", folder.toString());
        try {
            lines.await("Watching ").join();
            CompletableFuture<String> accepted = lines.await("✓ Accepted");
            Path file = folder.resolve("filters.py");
            Files.writeString(file, Files.readString(file).replace("return payments", "return list(payments)"));

            assertThat(accepted.join()).contains("Bank import");
        } finally {
            watching.interrupt();
            watching.join();
        }
    }

    /// An editor that replaces the file: writes another one and renames it over the first.
    @Test
    void watchJudgesAgainWhenTheFileIsReplaced() throws Exception {
        Path file = Files.copy(TWO_SUM.resolve("wrong_answer/answers_amounts.py"), directory.resolve("solution.py"));
        var lines = new Lines();
        Thread watching = watch(lines, "watch", "--problem", "two-sum", file.toString());
        try {
            lines.await("Watching ").join();
            CompletableFuture<String> accepted = lines.await("✓ Accepted");
            Path other = Files.copy(TWO_SUM.resolve("accepted/solution.py"), directory.resolve("solution.py~"));
            Files.move(other, file, StandardCopyOption.REPLACE_EXISTING);
            assertThat(accepted.join()).startsWith("✓ Accepted");

            CompletableFuture<String> empty = lines.await("the submission is empty");
            Files.writeString(file, "");
            assertThat(empty.join()).contains("the submission is empty");
        } finally {
            watching.interrupt();
            watching.join();
        }
    }

    /// The link's folder gets no event from the system, like a Windows drive under WSL.
    @Test
    void watchNoticesASaveThatTheSystemDoesNotReport() throws Exception {
        Path elsewhere = Files.createDirectory(directory.resolve("elsewhere")).resolve("solution.py");
        Files.writeString(elsewhere, "");
        Path link = Files.createSymbolicLink(
                Files.createDirectory(directory.resolve("watched")).resolve("solution.py"), elsewhere);
        var lines = new Lines();
        Thread watching = watch(lines, "watch", "--problem", "two-sum", link.toString());
        try {
            lines.await("Watching ").join();
            Files.writeString(elsewhere, Files.readString(TWO_SUM.resolve("accepted/solution.py")));

            assertThat(lines.await("✓ Accepted").join()).startsWith("✓ Accepted");
        } finally {
            watching.interrupt();
            watching.join();
        }
    }

    private Thread watch(Lines lines, String... words) {
        var context = new CommandContext(
                new Terminal(lines, lines, onsite.app.platform.text.TerminalColors.NONE, false),
                Map.of("ONSITE_HOME", home.toString()),
                home,
                CONTENT,
                Optional.of(TestContent.snapshotOf(CONTENT)),
                Clock.systemUTC(),
                FeatureRegistry.ALL);
        return Thread.ofPlatform().start(() -> RootCommand.run(context, port -> 0, words));
    }

    /// A stream on which one can wait for a line.
    private static final class Lines extends PrintStream {
        private final List<String> printed = new java.util.ArrayList<>();
        private final Map<String, CompletableFuture<String>> awaited = new java.util.HashMap<>();

        Lines() {
            super(PrintStream.nullOutputStream(), false, StandardCharsets.UTF_8);
        }

        synchronized CompletableFuture<String> await(String part) {
            var found = awaited.computeIfAbsent(part, p -> new CompletableFuture<>());
            printed.stream().filter(line -> line.contains(part)).findFirst().ifPresent(found::complete);
            return found;
        }

        @Override
        public void println(String line) {
            synchronized (this) {
                printed.add(line);
                awaited.forEach((part, found) -> {
                    if (line.contains(part)) {
                        found.complete(line);
                    }
                });
            }
        }
    }
}
