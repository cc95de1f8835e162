package onsite.bench;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Function;
import java.util.regex.Pattern;

/// A seeded journal with ten times a typical candidate's data: two years of submissions, card reviews, external
/// exercises and applications, and a plan. Its export has format 212, which every later version reads.
final class GeneratedJournal {
    static final int SUBMISSIONS = 20_000;
    static final int REVIEWS = 55_000;
    static final int OWN_EXERCISES = 2_000;
    static final int APPLICATIONS = 500;
    static final int REVIEWS_A_CARD = 4;
    private static final int CARDS_A_DECK = 200;
    private static final List<String> WORDS =
            List.of(("heap stack queue trie graph cache index lock thread socket shard replica quorum lease log "
                            + "buffer cursor proxy router token hash filter stream batch snapshot clock counter pool timer ledger")
                    .split(" "));

    private static final long SPAN_MILLIS = Duration.ofDays(730).toMillis();
    private static final Pattern CARD = Pattern.compile("(?m)^  - id: ([a-z0-9-]+)$");
    private static final ObjectMapper JSON = new ObjectMapper();

    private final Random random = new Random(5);
    private final long end = System.currentTimeMillis() - Duration.ofDays(1).toMillis();
    private final List<Entry> entries = new ArrayList<>();
    private final List<Submitted> submissions = new ArrayList<>();
    private final Map<String, String> judgements;

    private record Entry(String kind, String id, String body, long at) {}

    private record Submitted(String id, String problem, String files, String verdict, long at) {}

    /// @param judgements real ones of two-sum in Java, by their verdicts `AC` and `WA`
    GeneratedJournal(Path content, Map<String, String> judgements) throws IOException {
        this.judgements = Map.copyOf(judgements);
        submit(content.resolve("problems"));
        review(content.resolve("cards"));
        addOwnExercises();
        apply();
        plan();
    }

    /// Only imported cards with their reviews, problems from an imported history, and a plan.
    GeneratedJournal(int cards, int problems) {
        this.judgements = Map.of();
        importCards(cards);
        importProblems(problems);
        plan();
    }

    static String cardId(int number) {
        return "imported-" + number;
    }

    /// Four fifths have [#REVIEWS_A_CARD] reviews, and a part of those is due.
    private void importCards(int count) {
        for (int i = 0; i < count; i++) {
            String body = JSON.createObjectNode()
                    .put("question", "How does a **%s** help with `%s` in case %d?".formatted(word(), word(), i))
                    .put("answer", "It replaces the %s with a %s.".formatted(word(), word()))
                    .put("deck", "Deck " + (1 + i / CARDS_A_DECK))
                    .toString();
            entries.add(new Entry("own-card", cardId(i), body, end - SPAN_MILLIS + i));
            if (i < count * 4 / 5) {
                reviewImported("card:" + cardId(i));
            }
        }
    }

    private void reviewImported(String card) {
        long last = end - random.nextLong(Duration.ofDays(60).toMillis());
        for (int left = REVIEWS_A_CARD - 1; left >= 0; left--) {
            long at = last - Duration.ofDays(left * 100L).toMillis();
            done(card + "@" + at, card, random.nextInt(20) == 0 ? "again" : "good", "", at);
        }
    }

    private void importProblems(int count) {
        for (int i = 0; i < count; i++) {
            long at = at(i, count);
            String exercise = addOwnExercise(i, at);
            done(exercise + "#imported", exercise, "hard", "You solved this on another site.", at);
        }
    }

    private String word() {
        return WORDS.get(random.nextInt(WORDS.size()));
    }

    private void plan() {
        LocalDate today = LocalDate.now(ZoneId.systemDefault());
        String target = """
                {"company":"meta","level":"senior","date":"%s","minutesADay":120,"daysOff":[],\
                "datesOff":[],"languages":["java"],"known":[],"startedOn":"%s","at":%d}\
                """.formatted(today.plusWeeks(8), today.minusWeeks(2), end);
        entries.add(new Entry("target", "", target, end));
        entries.sort(Comparator.comparingLong(Entry::at));
    }

    private long at(int place, int of) {
        return end - SPAN_MILLIS + SPAN_MILLIS * place / of;
    }

    private String id(long at) {
        return "%011x%015x".formatted(at, random.nextLong() >>> 4);
    }

    private void done(String cause, String exercise, String rating, String reason, long at) {
        String body = "{\"cause\":\"%s\",\"exercise\":\"%s\",\"rating\":%s,\"reason\":\"%s\",\"spent\":%d,\"at\":%d}"
                .formatted(
                        cause,
                        exercise,
                        rating.isEmpty() ? "null" : '"' + rating + '"',
                        reason,
                        exercise.startsWith("card:") ? 12_000 : 600_000,
                        at);
        entries.add(new Entry("done", cause, body, at));
    }

    private void submit(Path catalog) throws IOException {
        List<Map.Entry<String, String>> solutions = new ArrayList<>();
        for (Path problem : Folders.list(catalog)) {
            Path file = problem.resolve("submissions/accepted/Solution.java");
            if (Files.exists(file)) {
                String files = JSON.writeValueAsString(Map.of("Solution.java", Files.readString(file)));
                solutions.add(Map.entry(problem.getFileName().toString(), files));
            }
        }
        for (int i = 0; i < SUBMISSIONS; i++) {
            var solution = solutions.get(random.nextInt(solutions.size()));
            long at = at(i, SUBMISSIONS);
            boolean right = random.nextInt(3) == 0;
            var each = new Submitted(id(at), solution.getKey(), solution.getValue(), right ? "AC" : "WA", at);
            submissions.add(each);
            done(
                    each.id(),
                    "problem:" + each.problem(),
                    right ? "good" : "",
                    right ? "Good: you solved it." : "WA",
                    at);
        }
    }

    private void review(Path decks) throws IOException {
        List<String> cards = new ArrayList<>();
        for (Path deck : Folders.list(decks)) {
            if (deck.toString().endsWith(".yaml")) {
                CARD.matcher(Files.readString(deck)).results().forEach(found -> cards.add("card:" + found.group(1)));
            }
        }
        for (int i = 0; i < REVIEWS; i++) {
            String card = cards.get(random.nextInt(cards.size()));
            long at = at(i, REVIEWS);
            done(card + "@" + at, card, random.nextInt(10) == 0 ? "again" : "good", "", at);
        }
    }

    /// Half of them are done.
    private void addOwnExercises() {
        for (int i = 0; i < OWN_EXERCISES; i++) {
            long at = at(i, OWN_EXERCISES);
            String exercise = addOwnExercise(i, at);
            if (i % 2 == 0) {
                done(exercise + "@" + (at + 1), exercise, "good", "", at + 1);
            }
        }
    }

    /// @return its exercise id
    private String addOwnExercise(int i, long at) {
        String id = id(at);
        String body = """
                    {"id":"%s","name":"Exercise %d","link":"https://example.com/%d","topic":"%s",\
                    "difficulty":"medium","minutes":30,"at":%d}\
                    """.formatted(id, i, i, i % 3 == 0 ? "arrays" : "heaps", at);
        entries.add(new Entry("own-exercise", id, body, at));
        return "own:" + id;
    }

    private void apply() {
        List<String> stages = List.of("applied", "screen", "onsite");
        for (int i = 0; i < APPLICATIONS; i++) {
            String id = id(at(i, APPLICATIONS));
            for (int step = 0; step <= i % stages.size(); step++) {
                long at = at(i, APPLICATIONS) + step * 3_600_000L;
                String body = """
                        {"after":{"company":"Company %d","role":"Backend engineer","stage":"%s",\
                        "outcome":"open","contact":"","email":"","topic":"","notes":"","next":null},\
                        "sent":null,"at":%d,"on":null}\
                        """.formatted(i, stages.get(step), at);
                entries.add(new Entry("application", id + "/" + at, body, at));
            }
        }
    }

    private String judgement(Submitted each) {
        return judgements
                .getOrDefault(each.verdict(), "")
                .replace("\"problem\":\"two-sum\"", "\"problem\":\"" + each.problem() + '"');
    }

    /// Adds it to a database that Onsite has created, without an import.
    void fill(Path database) throws SQLException {
        try (Connection connection = DriverManager.getConnection("jdbc:sqlite:" + database);
                PreparedStatement entry = connection.prepareStatement(
                        "insert into entries (person, kind, id, body, at) values (1, ?, ?, ?, ?)");
                PreparedStatement submission = connection.prepareStatement(
                        "insert into submissions (person, language, scope, id, exercise, files, at)"
                                + " values (1, 'java', 'all', ?, ?, ?, ?)");
                PreparedStatement judgement = connection.prepareStatement(
                        "insert into judgements (submission, verdict, judgement, at) values (?, ?, ?, ?)")) {
            connection.setAutoCommit(false);
            for (Entry each : entries) {
                insert(entry, each.kind(), each.id(), each.body(), each.at());
            }
            for (Submitted each : submissions) {
                insert(submission, each.id(), "problem:" + each.problem(), each.files(), each.at());
                insert(judgement, each.id(), each.verdict(), judgement(each), each.at());
            }
            connection.commit();
        }
    }

    private static void insert(PreparedStatement statement, Object... values) throws SQLException {
        for (int i = 0; i < values.length; i++) {
            statement.setObject(i + 1, values[i]);
        }
        statement.executeUpdate();
    }

    /// Writes it as `onsite export` would.
    void export(Path file) throws IOException {
        try (Writer out = Files.newBufferedWriter(file)) {
            out.write("{\"format\":\"onsite-export\",\"version\":212,\"drafts\":[]");
            list(
                    out,
                    "entries",
                    entries,
                    each -> "{\"kind\":\"%s\",\"id\":\"%s\",\"body\":%s,\"at\":%d}"
                            .formatted(each.kind(), each.id(), each.body(), each.at()));
            list(
                    out,
                    "submissions",
                    submissions,
                    each ->
                            "{\"id\":\"%s\",\"exercise\":\"problem:%s\",\"language\":\"java\",\"files\":%s,\"scope\":\"all\",\"at\":%d}"
                                    .formatted(each.id(), each.problem(), each.files(), each.at()));
            list(
                    out,
                    "judgements",
                    submissions,
                    each -> "{\"submission\":\"%s\",\"verdict\":\"%s\",\"judgement\":%s,\"at\":%d}"
                            .formatted(each.id(), each.verdict(), judgement(each), each.at()));
            out.write("}\n");
        }
    }

    private static <T> void list(Writer out, String name, List<T> rows, Function<T, String> json) throws IOException {
        out.write(",\"" + name + "\":[");
        for (int i = 0; i < rows.size(); i++) {
            out.write((i == 0 ? "\n" : ",\n") + json.apply(rows.get(i)));
        }
        out.write("]");
    }
}
