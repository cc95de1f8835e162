package onsite.app.study.cards;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.zip.ZipFile;
import onsite.app.TestContent;
import onsite.app.platform.registry.PracticeEntry;
import onsite.app.platform.registry.PracticeEntryLog;
import onsite.app.platform.store.Store;
import onsite.catalog.Decks;
import onsite.coach.memory.Rating;
import onsite.coach.memory.ReviewScheduler;
import onsite.coach.memory.SchedulerSettings;
import onsite.exercise.Card;
import onsite.exercise.Card.Code;
import onsite.exercise.Card.Kind;
import onsite.exercise.Card.Side;
import onsite.exercise.Deck;
import onsite.exercise.ExerciseId;
import onsite.exercise.Language;
import onsite.exercise.Slug;
import org.jdbi.v3.core.Jdbi;
import org.jsoup.Jsoup;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AnkiTest {
    private static final Decks DECKS = TestContent.all().decks();
    private static final List<ExportedAnkiNote> NOTES =
            AnkiNoteConverter.of(DECKS.decks().values());
    private static final Instant NOW = Instant.parse("2026-11-05T10:15:30Z");

    /// Reads what [AnkiCsvWriter] writes: every field is in quotes.
    static List<ExportedAnkiNote> read(String csv) {
        String field = "\"((?:[^\"]|\"\")*)\"";
        return Pattern.compile(String.join(",", Collections.nCopies(5, field)) + "\n")
                .matcher(csv)
                .results()
                .map(row -> new ExportedAnkiNote(
                        unquoted(row, 1),
                        unquoted(row, 2),
                        unquoted(row, 3),
                        unquoted(row, 4),
                        List.of(unquoted(row, 5).split(" "))))
                .toList();
    }

    private static String unquoted(MatchResult row, int column) {
        return row.group(column).replace("\"\"", "\"");
    }

    @Nested
    class Notes {
        private final Code code = new Code(Language.JAVA, Side.QUESTION, "if (a < b) x();", "<&>\n  2");

        private ExportedAnkiNote note(Kind kind, Code shown) {
            var card = new Card(
                    new Slug("less"),
                    kind,
                    List.of("java"),
                    "What does `a < b` do?",
                    "It *compares*.",
                    Optional.of(shown));
            return AnkiNoteConverter.of(List.of(new Deck(new Slug("d"), "A::B", Set.of(), List.of(card))))
                    .getFirst();
        }

        @Test
        void showCodeWithTheQuestionAndItsOutputWithTheAnswer() {
            ExportedAnkiNote note = note(Kind.PRINTS, code);

            assertThat(note.guid()).isEqualTo("less");
            assertThat(note.deck()).isEqualTo("Onsite::A:B");
            assertThat(note.tags()).containsExactly("java");
            assertThat(note.front()).isEqualTo("""
                            <p>What does <code>a &lt; b</code> do?</p>
                            <pre><code class="language-java">if (a &lt; b) x();
                            </code></pre>
                            """);
            assertThat(note.back()).isEqualTo("""
                            <pre><code>&lt;&amp;&gt;
                              2
                            </code></pre>
                            <p>It <em>compares</em>.</p>
                            """);
        }

        @Test
        void keepCodeOfTheAnswerOffTheFront() {
            ExportedAnkiNote note =
                    note(Kind.RECALL, new Code(code.language(), Side.ANSWER, code.source(), code.prints()));

            assertThat(Jsoup.parse(note.front()).select("pre")).isEmpty();
            assertThat(note.back()).contains("x();", "&lt;&amp;&gt;");
        }
    }

    @Nested
    class TheTextFile {
        @Test
        void isReadAsItWasWritten() {
            assertThat(NOTES).hasSizeGreaterThan(100);
            assertThat(read(AnkiCsvWriter.write(NOTES))).isEqualTo(NOTES);
        }

        @Test
        void isReadAsItWasWrittenWhateverItHolds() {
            var random = new Random(7);
            String alphabet = "a\"',;\t|#\n :<é\u2028😀\\";
            for (int round = 0; round < 2_000; round++) {
                String front = "f" + letters(random, alphabet);
                String back = "b" + letters(random, alphabet);
                var note = new ExportedAnkiNote("g" + round, "d", front, back, List.of("t1", "t#2"));

                assertThat(read(AnkiCsvWriter.write(List.of(note)))).containsExactly(note);
            }
        }

        private static String letters(Random random, String alphabet) {
            int[] points = alphabet.codePoints().toArray();
            var text = new StringBuilder();
            for (int i = random.nextInt(12); i > 0; i--) {
                text.appendCodePoint(points[random.nextInt(points.length)]);
            }
            return text.toString();
        }

        @Test
        void tellsAnkiWhatItsColumnsAre() {
            assertThat(AnkiCsvWriter.write(List.of())).isEqualTo("""
                            #separator:Comma
                            #html:true
                            #notetype:Onsite
                            #guid column:1
                            #deck column:2
                            #tags column:5
                            """);
        }
    }

    @Nested
    class ThePackage {
        @TempDir
        private Path folder;

        private Path unpacked(List<ExportedAnkiNote> notes) throws IOException {
            return unpacked(notes, new AnkiHistoryExport(Map.of(), ZoneOffset.UTC));
        }

        private Path unpacked(List<ExportedAnkiNote> notes, AnkiHistoryExport history) throws IOException {
            Path file = folder.resolve("cards.apkg");
            try (var out = Files.newOutputStream(file)) {
                AnkiPackageWriter.write(out, notes, history, NOW, _ -> Optional.empty());
            }
            Path collection = folder.resolve("collection.anki2");
            try (var zip = new ZipFile(file.toFile())) {
                assertThat(zip.stream().map(Object::toString)).containsExactly("collection.anki2", "media");
                assertThat(zip.getInputStream(zip.getEntry("media")).readAllBytes())
                        .asString(StandardCharsets.UTF_8)
                        .isEqualTo("{}");
                Files.copy(zip.getInputStream(zip.getEntry("collection.anki2")), collection);
            }
            return collection;
        }

        @Test
        void holdsEveryNoteWithItsDeckAndTags() throws IOException {
            Jdbi jdbi = Jdbi.create("jdbc:sqlite:" + unpacked(NOTES));

            List<ExportedAnkiNote> found = jdbi.withHandle(handle -> {
                JsonNode decks = new ObjectMapper()
                        .readTree(handle.select("select decks from col")
                                .mapTo(String.class)
                                .one());
                return handle.select("select guid, did, flds, tags from notes join cards on"
                                + " nid = notes.id order by due")
                        .map((row, _) -> {
                            String[] fields = row.getString("flds").split("\u001f");
                            return new ExportedAnkiNote(
                                    row.getString("guid"),
                                    decks.get(row.getString("did")).get("name").asText(),
                                    fields[0],
                                    fields[1],
                                    List.of(row.getString("tags").strip().split(" ")));
                        })
                        .list();
            });

            assertThat(found).isEqualTo(NOTES);
        }

        @Test
        void hasTheReviewsThatWereNotTakenBack() throws IOException {
            var card = ExerciseId.card(new Slug(NOTES.getFirst().guid()));
            var scheduler = new ReviewScheduler(SchedulerSettings.DEFAULT);
            AnkiHistoryExport history;
            try (Store store = Store.open(folder.resolve("onsite.db"))) {
                PracticeEntryLog log = new PracticeEntryLog(store.journal());
                log.add(PracticeEntry.rated(card, Rating.EASY, Duration.ofSeconds(4), NOW.minus(Duration.ofDays(2))));
                log.add(PracticeEntry.rated(card, Rating.AGAIN, Duration.ZERO, NOW));
                log.takeBack(log.lastCard().orElseThrow(), NOW);
                history = AnkiHistoryExport.of(log, scheduler, ZoneOffset.UTC);
            }
            long days = scheduler
                    .review(Optional.empty(), Rating.EASY, NOW.minus(Duration.ofDays(2)))
                    .interval()
                    .toDays();

            Jdbi.create("jdbc:sqlite:" + unpacked(NOTES.subList(0, 2), history)).useHandle(handle -> {
                assertThat(handle.select("select concat_ws(' ', ease, ivl, time) from revlog")
                                .mapTo(String.class)
                                .list())
                        .containsExactly("4 " + days + " 4000");
                assertThat(handle.select("select concat_ws(' ', type, due, reps) from cards order by id")
                                .mapTo(String.class)
                                .list())
                        .containsExactly("2 " + (days - 2) + " 1", "0 2 0");
            });
        }

        @Test
        void isACollectionOfSchema11() throws IOException {
            Jdbi jdbi = Jdbi.create("jdbc:sqlite:" + unpacked(NOTES.subList(0, 3)));

            jdbi.useHandle(handle -> {
                assertThat(handle.select("select ver from col")
                                .mapTo(Integer.class)
                                .one())
                        .isEqualTo(11);
                JsonNode types = new ObjectMapper()
                        .readTree(handle.select("select models from col")
                                .mapTo(String.class)
                                .one());
                for (String type : handle.select("select distinct mid from notes")
                        .mapTo(String.class)
                        .list()) {
                    assertThat(types.get(type).get("id").asText()).isEqualTo(type);
                }
                assertThat(handle.select("pragma integrity_check")
                                .mapTo(String.class)
                                .one())
                        .isEqualTo("ok");
            });
        }

        @Test
        void sumsTheWordsOfTheFront() throws IOException {
            // SHA-1 of "abc" begins with a9993e36 (FIPS 180)
            Path collection = unpacked(List.of(new ExportedAnkiNote("g", "d", "<p>abc</p>\n", "b", List.of())));

            assertThat(Jdbi.create("jdbc:sqlite:" + collection)
                            .<Long, RuntimeException>withHandle(
                                    handle -> handle.select("select csum from notes where sfld = 'abc'")
                                            .mapTo(Long.class)
                                            .one()))
                    .isEqualTo(0xa9993e36L);
        }
    }
}
