package onsite.app.study.erase;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import onsite.app.ApiClient;
import onsite.app.Patterns;
import onsite.app.Ran;
import onsite.app.Server;
import onsite.app.TestContent;
import onsite.app.TestContext;
import onsite.app.career.applications.ApplicationEntries;
import onsite.app.career.offers.OfferEntries;
import onsite.app.group.sharing.Comment;
import onsite.app.platform.registry.ExerciseNote;
import onsite.app.platform.registry.HintLog;
import onsite.app.platform.registry.TutorExchange;
import onsite.app.platform.store.DraftKey;
import onsite.app.platform.store.Journal;
import onsite.app.platform.store.JournalEntryKind;
import onsite.app.platform.store.erasure.Erasable;
import onsite.app.platform.web.TrashLink;
import onsite.exercise.ExerciseId;
import onsite.exercise.Language;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Document;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Writes one thing of every type, erases it through the pages, and searches for its bytes. A new type doesn't compile
/// until [#write] has it.
@Tag("slow")
class EveryTypeErasesTest {
    private static final String KEPT = "Capybara";
    private static final String ID = "[0-9a-z]{26}";

    @TempDir
    private static Path home;

    private static Server server;
    private static ApiClient api;
    private static Journal journal;
    private static int backups;

    @BeforeAll
    static void start() throws Exception {
        server = Server.start(TestContext.of(home, System.out), 0);
        api = new ApiClient(server);
        journal = server.store().journal();
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    /// @return text that's stored now: the word, unless the type can't hold one
    private static String write(Erasable.Type type, String word) throws Exception {
        String inAMonth = LocalDate.now(ZoneOffset.UTC).plusDays(30).toString();
        return switch (type) {
            case ROUND -> {
                String round = send("/interview/two-sum", Map.of());
                var code = DraftKey.at(round.replaceFirst(".*/", "") + "/0", Language.PYTHON);
                journal.drafts().overwrite(code, "# " + word, Instant.now());
                send(round + "/approach", Map.of("item", "0", "text", word, "time", "n", "space", "n"));
                send(round + "/end", Map.of());
                yield visit(round, word);
            }
            case CODE -> {
                type("/api/v1/drafts/two-sum/python", "# " + word);
                api.post("/api/v1/submissions", ApiClient.body("two-sum", "python", "class { " + word));
                yield word;
            }
            case CONVERSATION -> {
                var exchange = new TutorExchange(word, "", "", "", List.of(), false);
                new HintLog(journal).record(ExerciseId.of("two-sum"), exchange, Instant.now());
                yield word;
            }
            case NOTE -> {
                type("/drafts/note.problem:lru-cache", word);
                yield saved("/notes/problem/lru-cache", Map.of("markdown", word), word);
            }
            case COMMENT -> {
                var comment = new Comment("Mara", "1", true, "", 0, word);
                journal.entries(Comment.KIND).put("1".repeat(26) + "/" + "2".repeat(26), comment, Instant.now());
                yield word;
            }
            case LIST -> saved("/lists", Map.of("name", word, "text", "Two Sum"), word);
            case QUESTION -> saved("/paste", Map.of("text", word), word);
            case PROBLEM -> saved("/pasted-problems", Map.of("text", word), word);
            case DESIGN -> {
                String design = send("/pasted-designs", Map.of("text", "Design " + word));
                send(design, Map.of("level", "senior"));
                yield word;
            }
            case EXERCISE ->
                saved("/plan/exercises", Map.of("name", word, "difficulty", "medium", "minutes", "40"), word);
            case DECK -> imported("#deck:" + word + "\nWhy?\t" + word, word);
            case CARD -> saved(newAddress("/cards", "/cards/"), Map.of("question", word, "answer", word), word);
            case STORY -> {
                String story = newAddress("/stories/new", "/stories/");
                type("/drafts/story.new.", word);
                dailyBackup();
                type("/drafts/story.new.", "");
                send(story, Map.of("title", word, "situation", word, "answers", "ownership"));
                type("/drafts/story." + story.replaceFirst(".*/", ""), word);
                yield word;
            }
            case WIN -> saved("/day/wins", Map.of("text", word), word);
            case APPLICATION -> {
                Map<String, String> interview =
                        Map.of("company", word, "stage", "screen", "date", inAMonth, "level", "mid", "hours", "2");
                yield saved("/welcome", interview, word);
            }
            case OFFER -> {
                send("/offers", Map.of("company", word, "base", "180K"));
                Document letter = page("/counter-offer?write=yes&base=180K&want-base=200K&company=" + word);
                type("/drafts/" + letter.expectFirst("[name=draft-name]").val(), word);
                yield saved("/negotiation", Map.of("company", word, "base", "180K"), word);
            }
            case PAY -> saved("/pay", Map.of("company", word, "total", "250K"), word);
            case NEGOTIATION -> saved("/negotiation", Map.of("company", word, "base", "180K"), word);
            case PREFERENCES -> {
                var wishes = new JournalEntryKind.Fields(Map.of("goal", "987654K"));
                journal.entries(OfferEntries.WISHES).put(wishes, Instant.now());
                yield "987654K";
            }
            case SIGNATURE -> {
                journal.entries(ApplicationEntries.SIGNATURE).put(new JournalEntryKind.Text(word), Instant.now());
                yield word;
            }
            case PLAN -> saved("/plan", Map.of("date", inAMonth, "hours", "7.1"), "minutesADay\":426");
            case DRAFT -> {
                type("/drafts/offer.new", word);
                yield word;
            }
            case IMPORT -> {
                imported("Why " + word + "?\tBecause.", word);
                api.form(
                        "/import/undo",
                        Map.of("id", journal.imports().current().getFirst().id()));
                yield word;
            }
        };
    }

    @ParameterizedTest
    @EnumSource
    void itsBytesAreNowhereAfterward(Erasable.Type type) throws Exception {
        journal.entries(ExerciseNote.KIND).put("problem:two-sum", new ExerciseNote(KEPT), Instant.now());
        String text = write(type, "Quokka" + type.name());
        visit("/today", text);
        Path backup = dailyBackup();
        assertThat(filesWith(text, backup)).isNotEmpty();

        if (type != Erasable.Type.IMPORT) {
            Erasable thing = journal.trash().outside().stream()
                    .filter(each -> each.type() == type)
                    .findFirst()
                    .orElseThrow();
            assertThat(page("/erase").select("form").eachAttr("action")).contains(TrashLink.delete(type, thing.id()));
            send(TrashLink.delete(type, thing.id()), Map.of());
            send(page("/trash").expectFirst("#deleted form").attr("action"), Map.of());
            assertThat(journal.trash().findOutside(type, thing.id())).isPresent();
            send(TrashLink.delete(type, thing.id()), Map.of());
        }
        visit("/today", text);
        Document question = page(page("/trash").expectFirst("#deleted a").attr("href"));
        send(question.expectFirst("main form").attr("action"), Map.of());

        assertThat(journal.trash().contents()).isEmpty();
        assertNowhere(text);
        assertThat(filesWith(KEPT, backup)).isNotEmpty();
    }

    @Test
    void erasingEverythingLeavesNothingAndTheExportBringsItBack() throws Exception {
        for (Erasable.Type type : List.of(
                Erasable.Type.ROUND,
                Erasable.Type.APPLICATION,
                Erasable.Type.STORY,
                Erasable.Type.DRAFT,
                Erasable.Type.NEGOTIATION)) {
            write(type, "Wombat");
        }
        Erasable call = journal.trash().outside().getFirst();
        send(TrashLink.delete(call.type(), call.id()), Map.of());
        dailyBackup();
        String export = api.get(
                        page(ErasePages.EVERYTHING).expectFirst("a[download]").attr("href"))
                .body();
        assertThat(api.form(ErasePages.EVERYTHING, Map.of()).statusCode()).isEqualTo(422);

        send(ErasePages.EVERYTHING, Map.of("confirmation", "Erase"));

        assertNowhere("Wombat");
        assertThat(server.store().backups().all()).isEmpty();
        imported(export, "");
        assertThat(page("/stories").text()).contains("Wombat");
        send(ErasePages.EVERYTHING, Map.of("confirmation", "erase"));
    }

    private static Path dailyBackup() {
        server.store()
                .backups()
                .daily(server.store(), ZonedDateTime.now(ZoneOffset.UTC).plusDays(2 + backups++));
        return server.store().backups().all().getFirst().file();
    }

    private static void assertNowhere(String text) throws Exception {
        for (String path : List.of("/today", "/plan", "/mocks", "/progress", "/erase", "/export.json")) {
            var response = api.get(path);
            assertThat(response.statusCode()).as(path).isLessThan(400);
            assertThat(response.body()).as(path).doesNotContain(text);
        }
        List<Path> places = new ArrayList<>(List.of(home));
        try (Stream<Path> temporary = Files.list(Path.of(System.getProperty("java.io.tmpdir")))) {
            temporary
                    .filter(file -> file.getFileName().toString().startsWith("onsite-data"))
                    .forEach(places::add);
        }
        assertThat(filesWith(text, places.toArray(Path[]::new))).isEmpty();
    }

    /// Another process reads them, because closing the database's file here would release SQLite's locks.
    private static List<String> filesWith(String text, Path... places) throws Exception {
        List<String> command = new ArrayList<>(List.of("grep", "-rlsF", text));
        Stream.of(places).map(Path::toString).forEach(command::add);
        return new String(new ProcessBuilder(command).start().getInputStream().readAllBytes(), UTF_8)
                .lines()
                .toList();
    }

    private static String saved(String path, Map<String, String> fields, String text) throws Exception {
        send(path, fields);
        return text;
    }

    private static String visit(String path, String text) throws Exception {
        assertThat(api.get(path).statusCode()).isLessThan(400);
        return text;
    }

    private static String imported(String file, String text) throws Exception {
        Path path = Files.writeString(Files.createTempFile("brought", file.startsWith("{") ? ".json" : ".txt"), file);
        try {
            Ran ran = Ran.of(
                    Map.of("ONSITE_HOME", home.toString()),
                    home,
                    TestContent.FEW,
                    Clock.systemUTC(),
                    _ -> 0,
                    "import",
                    path.toString());
            assertThat(ran.exit()).as(ran.err()).isZero();
        } finally {
            Files.delete(path);
        }
        return text;
    }

    private static String newAddress(String page, String start) throws Exception {
        return start
                + Patterns.find(
                        start + "(" + ID + ")",
                        page(page).select("form[method=post]:has(textarea)").attr("action"));
    }

    private static void type(String draft, String text) throws Exception {
        assertThat(api.put(draft, "{\"source\": \"" + text + "\"}").statusCode())
                .isEqualTo(204);
    }

    private static Document page(String path) throws Exception {
        var response = api.get(path);
        assertThat(response.statusCode()).as(path).isEqualTo(200);
        return Jsoup.parse(response.body());
    }

    private static String send(String path, Map<String, String> fields) throws Exception {
        var response = api.form(path, fields);
        assertThat(response.statusCode())
                .as("%s: %s", path, Jsoup.parse(response.body()).select("main").text())
                .isEqualTo(303);
        return response.headers().firstValue("Location").orElseThrow().replaceFirst("#.*", "");
    }
}
