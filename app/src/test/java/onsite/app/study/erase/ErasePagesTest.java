package onsite.app.study.erase;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import onsite.app.ApiClient;
import onsite.app.Ran;
import onsite.app.Server;
import onsite.app.TestContent;
import onsite.app.TestContext;
import onsite.app.platform.cards.CardMarkup;
import onsite.app.platform.cards.CardPicture;
import onsite.app.platform.cards.CustomCard;
import onsite.app.platform.registry.ExerciseNote;
import onsite.app.platform.registry.HintLog;
import onsite.app.platform.registry.PersonalList;
import onsite.app.platform.registry.TutorExchange;
import onsite.app.platform.store.Journal;
import onsite.app.platform.store.erasure.Erasable;
import onsite.app.platform.store.export.ImportReceipt;
import onsite.app.platform.web.TrashLink;
import onsite.exercise.ExerciseId;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Document;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Erases things in the browser and in a terminal, beside a running server.
class ErasePagesTest {
    private static final ExerciseId TWO_SUM = ExerciseId.of("two-sum");
    private static final Instant EARLIER = Instant.parse("2026-03-02T12:00:00Z");

    @TempDir
    private static Path home;

    private static Server server;
    private static ApiClient api;
    private static Journal journal;

    @BeforeAll
    static void start() {
        var context = TestContext.of(home, System.out);
        server = Server.start(context, 0);
        api = new ApiClient(server);
        journal = server.store().journal();
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    private static Ran run(String... words) {
        return Ran.of(Map.of("ONSITE_HOME", home.toString()), home, TestContent.FEW, Clock.systemUTC(), _ -> 0, words);
    }

    private static String html(String path) throws Exception {
        HttpResponse<String> response = api.get(path);
        assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
        return response.body();
    }

    private static List<String> links(String html) {
        return Jsoup.parse(html).select("a").eachAttr("href");
    }

    /// Goes from the Trash through the confirmation.
    private static void erase(String address, String question, String secret) throws Exception {
        assertThat(links(html("/trash"))).contains(address);
        Document confirmation = Jsoup.parse(html(address));
        assertThat(confirmation.text()).contains(question, "undo this", "not the backups and exports that you've made");
        String action = confirmation.expectFirst("main form").attr("action");

        HttpResponse<String> erased = api.form(action, Map.of());

        String trash = html(erased.headers().firstValue("Location").orElseThrow());
        assertThat(Jsoup.parse(trash).text()).contains("It's erased.");
        assertThat(links(trash)).doesNotContain(address);
        assertThat(html("/export.json")).doesNotContain(secret);
        assertThat(api.get(address).statusCode()).isEqualTo(404);
        assertThat(api.form(action, Map.of()).statusCode()).isEqualTo(404);
    }

    @Test
    void aClearedNoteStaysErasedAfterARestore() throws Exception {
        var notes = journal.entries(ExerciseNote.KIND);
        notes.put(TWO_SUM.text(), new ExerciseNote("private note"), EARLIER);
        assertThat(run("backup").exit()).isZero();
        notes.remove(TWO_SUM.text(), EARLIER);
        assertThat(Jsoup.parse(html("/setup")).select("a").eachAttr("href")).contains("/trash", "/erase");
        assertThat(html("/trash")).contains("Two Sum").doesNotContain("private note");
        assertThat(html(TrashLink.erase(Erasable.Type.NOTE, TWO_SUM.text()))).contains("These stay in", "manual-");

        erase(TrashLink.erase(Erasable.Type.NOTE, TWO_SUM.text()), "Erase your note on Two Sum?", "private note");

        assertThat(run("restore").out()).startsWith("What you erased stays erased.");
        assertThat(html("/export.json")).doesNotContain("private note");
    }

    @Test
    void aDeletedListCanNoLongerBeRestored() throws Exception {
        var lists = journal.entries(PersonalList.KIND);
        lists.put("mine", new PersonalList("Private list", "1", List.of("two-sum"), List.of()), EARLIER);
        lists.remove("mine", EARLIER);

        erase(TrashLink.erase(Erasable.Type.LIST, "mine"), "Erase your list “Private list”?", "Private list");

        assertThat(api.form("/lists/mine/restore", Map.of()).statusCode()).isEqualTo(404);
    }

    @Test
    void theTutorsPanelLinksToTheTrash() throws Exception {
        new HintLog(journal)
                .record(TWO_SUM, new TutorExchange("private question", "", "", "", List.of(), false), EARLIER);
        String address = TrashLink.erase(Erasable.Type.CONVERSATION, TWO_SUM.text());
        assertThat(html("/tutor/two-sum")).contains("private question");
        String delete =
                Jsoup.parse(html("/tutor/two-sum")).expectFirst("a.erase").attr("href");
        api.form(Jsoup.parse(html(delete)).expectFirst("main form").attr("action"), Map.of());
        assertThat(html("/tutor/two-sum")).doesNotContain("private question");

        erase(address, "Erase your conversation with the tutor about Two Sum?", "private question");

        assertThat(html("/tutor/two-sum")).doesNotContain("private question");
    }

    @Test
    void anUndoneImportTakesItsPictureWithIt() throws Exception {
        byte[] svg = "<svg>private picture</svg>".getBytes(UTF_8);
        String name = CardPicture.nameOf(svg).orElseThrow();
        ImportReceipt receipt = journal.imports().begin("1 card", EARLIER);
        var _ = journal.entries(CardPicture.KIND).addMissing(Map.of(name, CardPicture.of(svg)), receipt.at());
        var _ = journal.entries(CustomCard.KIND)
                .addMissing(Map.of("a", new CustomCard("Why?", "![](" + name + ")")), receipt.at());
        String address = TrashLink.erase(Erasable.Type.IMPORT, receipt.id());
        assertThat(api.form(address, Map.of()).statusCode()).isEqualTo(404);
        assertThat(links(api.form("/import/undo", Map.of("id", receipt.id())).body()))
                .contains(address);
        assertThat(api.get(CardMarkup.PICTURES_PATH + name).statusCode()).isEqualTo(200);

        erase(address, "Erase the undone import of 1 card?", Base64.getEncoder().encodeToString(svg));

        assertThat(api.get(CardMarkup.PICTURES_PATH + name).statusCode()).isEqualTo(404);
    }

    @Test
    void aScriptErasesAnUndoneImportOnlyWithYes() throws Exception {
        Path cards = Files.writeString(home.resolve("cards.txt"), "Private card?\tYes.");
        assertThat(run("import", cards.toString()).out()).startsWith("Added 1 card.");
        Ran.assertRefused(run("import", "--erase", "--yes"), "no undone import");
        Ran.assertRefused(run("import", "--erase", "--undo"), "after --undo");
        assertThat(run("import", "--undo").exit()).isZero();

        assertThat(run("import", "--erase").out())
                .contains("the undone import of 1 card from cards.txt", "can't undo", "add --yes");
        assertThat(html("/export.json")).contains("Private card?");

        assertThat(run("import", "--erase", "--yes").out())
                .startsWith("Erased ")
                .contains("automatic backups");
        assertThat(html("/export.json")).doesNotContain("Private card?", "cards.txt");
    }
}
