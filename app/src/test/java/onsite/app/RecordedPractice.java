package onsite.app;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;
import onsite.app.platform.command.CommandContext;
import onsite.app.platform.schedule.StoredInterviewTarget;
import onsite.app.platform.store.Store;
import onsite.app.platform.text.Terminal;
import onsite.coach.memory.ReviewState;

/// What a candidate did in nine days, as the version with schema 80 stored it, and what that
/// version answered afterwards. [PracticeRecording] made it.
///
/// | file | contents |
/// |---|---|
/// | `onsite.db.gz` | the database |
/// | `export.json.gz` | what `onsite export` wrote |
/// | `content` | a few problems, cards and questions, so that new ones don't change the answers |
/// | `addresses.txt` | the pages and drafts to ask for |
/// | `answers` | what the commands, the coach and the pages said |
public final class RecordedPractice {
    static final Path FOLDER = Path.of("src/test/recorded/80").toAbsolutePath();
    public static final Path CONTENT = FOLDER.resolve("content");
    public static final Path ANSWERS = FOLDER.resolve("answers");
    static final Path ADDRESSES = FOLDER.resolve("addresses.txt");

    /// The morning after the last day. Days began at midnight UTC.
    static final Instant MOMENT = Instant.parse("2026-11-11T08:00:00Z");

    public static final ZoneId ZONE = ZoneOffset.UTC;

    private static final ObjectMapper JSON = new ObjectMapper();

    private RecordedPractice() {}

    public static CommandContext surroundings(Path home, Clock clock, PrintStream out) {
        return new CommandContext(
                Terminal.of(out, System.err, false, false, Map.of()),
                Map.of("ONSITE_HOME", home.toString()),
                home,
                CONTENT,
                Optional.of(TestContent.snapshotOf(CONTENT)),
                clock,
                FeatureRegistry.ALL);
    }

    /// Runs a command at [#MOMENT], and returns what it printed.
    public static String run(Path home, String... words) {
        var out = new ByteArrayOutputStream();
        var context = surroundings(home, Clock.fixed(MOMENT, ZONE), new PrintStream(out, true, StandardCharsets.UTF_8));
        assertThat(RootCommand.run(context, port -> 1, words))
                .as(String.join(" ", words))
                .isZero();
        return out.toString(StandardCharsets.UTF_8);
    }

    static void pack(Path from, Path to) throws IOException {
        try (OutputStream out = new GZIPOutputStream(Files.newOutputStream(to))) {
            Files.copy(from, out);
        }
    }

    public static void unpack(String name, Path to) throws IOException {
        try (InputStream in = new GZIPInputStream(Files.newInputStream(FOLDER.resolve(name)))) {
            Files.copy(in, to);
        }
    }

    /// Writes what this version answers for a data folder, one file for each kind of answer.
    public static void answer(Path home, Path answers) throws Exception {
        Files.createDirectories(answers);
        for (String command : List.of("plan", "today", "stats")) {
            String json = JSON.readTree(run(home, command, "--json")).toPrettyString();
            Files.writeString(answers.resolve(command + ".json"), json + "\n");
        }
        Files.writeString(answers.resolve("history.txt"), history(home));
        Files.writeString(answers.resolve("pages.txt"), pages(home));
    }

    /// Everything that the coach knows of the past.
    private static String history(Path home) {
        var context = surroundings(home, Clock.fixed(MOMENT, ZONE), System.out);
        var content = context.loadContent();
        try (Store store = Store.open(context.home().database())) {
            LocalDate started = store.journal()
                    .entries(StoredInterviewTarget.KIND)
                    .only()
                    .orElseThrow()
                    .startedOn();
            var practice = context.practice(content, store.journal());
            var history = practice.history(practice.now().exercises().keySet(), started, MOMENT);
            var remembered = practice.now();
            Map<String, ReviewState> memories = new HashMap<>();
            remembered.exercises().forEach((id, known) -> memories.put(id.shortText(), known.memory()));
            return "Started on "
                    + history.startedOn()
                    + "\n"
                    + lines("Memories", memories, RecordedPractice::words)
                    + lines("Minutes by day", history.minutesDone(), String::valueOf)
                    + lines("Minutes by discipline", remembered.minutes(), String::valueOf)
                    + lines("Mastery by topic", history.mastery(), RecordedPractice::rounded);
        }
    }

    private static <K, V> String lines(String title, Map<K, V> map, Function<V, String> words) {
        return new TreeMap<>(map)
                .entrySet().stream()
                        .map(entry -> entry.getKey() + ": " + words.apply(entry.getValue()) + "\n")
                        .collect(Collectors.joining("", "\n" + title + "\n", ""));
    }

    private static String words(ReviewState memory) {
        return "stability %s, difficulty %s, %s, step %d, last review %s, due %s"
                .formatted(
                        rounded(memory.state().stability()),
                        rounded(memory.state().difficulty()),
                        memory.phase(),
                        memory.step(),
                        memory.lastReview(),
                        memory.due());
    }

    /// Processors differ in the last digits of a power.
    private static String rounded(double number) {
        return String.format(Locale.ROOT, "%.6f", number);
    }

    private static String pages(Path home) throws Exception {
        // A file where the judge needs a folder: it can't open, and nothing here needs it.
        Files.createFile(home.resolve("cache"));
        var context = surroundings(home, Clock.fixed(MOMENT, ZONE), System.out);
        var pages = new StringBuilder();
        try (Server server = Server.start(context, 0);
                HttpClient client = HttpClient.newBuilder()
                        .followRedirects(HttpClient.Redirect.NORMAL)
                        .build()) {
            for (String address : Files.readAllLines(ADDRESSES)) {
                var request = HttpRequest.newBuilder(URI.create(server.address() + address))
                        .header("Accept", "text/html, application/json")
                        .header("Authorization", server.token().authorization());
                var response = client.send(request.build(), HttpResponse.BodyHandlers.ofString());
                String body = response.body().replace(server.address(), "");
                pages.append("=== ").append(address).append('\n');
                pages.append(body.startsWith("{") ? JSON.readTree(body).toPrettyString() : text(body));
                pages.append("\n\n");
            }
        }
        return pages.toString();
    }

    /// What a reader sees of a page's main part. Leaves out drawings, whose numbers are in a table below them.
    public static String text(String html) {
        return html.replaceFirst("(?s)\\A.*<main[^>]*>", "")
                .replaceFirst("(?s)</main>.*", "")
                .replaceAll("(?s)<(script|style|svg)\\b.*?</\\1>", "")
                .replaceAll("(?i)</?(a|b|code|em|i|strong|sub|sup|wbr)\\b[^>]*>", "")
                .replaceAll("<[^>]*>", "\n")
                .replace("&lt;", "<")
                .replace("&gt;", ">")
                .replace("&#34;", "\"")
                .replace("&quot;", "\"")
                .replace("&#39;", "'")
                .replace("&amp;", "&")
                .lines()
                .map(String::strip)
                .filter(line -> !line.isEmpty())
                .collect(Collectors.joining("\n"));
    }
}
