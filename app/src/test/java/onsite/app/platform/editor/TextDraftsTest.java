package onsite.app.platform.editor;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import onsite.app.ApiClient;
import onsite.app.Server;
import onsite.app.TestContext;
import onsite.app.platform.text.RecordJson;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Document;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The server's side of drafts that aren't code: when they count, and when they enter the journal.
class TextDraftsTest {
    private static final String DRAWING = "components:\n  web: {kind: service}\n";

    @TempDir
    private static Path home;

    private static Server server;
    private static ApiClient api;

    @BeforeAll
    static void start() {
        var context = TestContext.of(home, System.out);
        server = Server.start(context, 0);
        api = new ApiClient(server);
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    private static String post(String path, Map<String, String> fields) throws Exception {
        HttpResponse<String> response = api.form(path, fields);
        assertThat(response.statusCode()).as(response.body()).isEqualTo(303);
        return response.headers().firstValue("Location").orElseThrow();
    }

    private static HttpResponse<String> put(String address, String text, int edit) throws Exception {
        return api.put(address, RecordJson.write(Map.of("source", text, "writer", "tab", "edit", edit)));
    }

    /// @return the draft's version
    private static String type(String address, String text, int edit) throws Exception {
        HttpResponse<String> response = put(address, text, edit);
        assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
        return ApiClient.json(response).path("version").asText();
    }

    private static String draft(String address) throws Exception {
        return ApiClient.json(api.get(address)).path("source").asText();
    }

    private static Document page(String address) throws Exception {
        return Jsoup.parse(api.get(address).body());
    }

    private static List<String> entries() throws Exception {
        return ApiClient.json(api.get("/export.json"))
                .path("entries")
                .valueStream()
                .map(JsonNode::toString)
                .toList();
    }

    private static String designing() throws Exception {
        String room = post("/design/url-shortener", Map.of("level", "junior"));
        while (page(room).select("#canvas").isEmpty()) { // the interviewer asks for each skipped estimate
            post(room + "/go", Map.of("step", "design"));
        }
        return room;
    }

    @Test
    void aDesignsAutosavesCountAtOnceButEnterTheJournalWithTheNextMessage() throws Exception {
        String room = designing();
        type(room + "/drafts/board", DRAWING, 1);
        List<String> before = entries();
        for (int edit = 2; edit <= 5; edit++) {
            type(room + "/drafts/board", DRAWING + "  zebra" + edit + ": {kind: cache}\n", edit);
            type(room + "/drafts/api", "GET /zebra" + edit, edit);
            type(room + "/drafts/data", "zebra" + edit + " (id)", edit);
        }

        assertThat(entries()).isEqualTo(before);
        assertThat(page(room).select("#api, #data").eachText()).containsExactly("GET /zebra5", "zebra5 (id)");
        assertThat(page(room).select("#board [data-component=zebra5]")).hasSize(1);

        api.talk(room, "/ask", Map.of("text", "The service reads through a cache."));
        assertThat(String.join("\n", entries()))
                .containsSubsequence("zebra5: {kind: cache}", "GET /zebra5", "zebra5 (id)", "reads through a cache")
                .doesNotContain("zebra4");
    }

    @Test
    void theEndOfAnInterviewKeepsItsDraftsAndRefusesLaterOnes() throws Exception {
        String room = designing();
        type(room + "/drafts/api", "GET /okapi", 1);
        post(room + "/end", Map.of());

        assertThat(String.join("\n", entries())).contains("GET /okapi");
        assertThat(put(room + "/drafts/api", "too late", 2).statusCode()).isEqualTo(409);
    }

    @Test
    void aScriptsTextReplacesTheDraftWhichStaysAmongTheVersions() throws Exception {
        String room = designing();
        type(room + "/drafts/api", "typed", 1);
        type(room + "/drafts/data", "tables", 1);
        post(room + "/note", Map.of("api", "scripted"));

        assertThat(page(room).select("#api, #data").eachText()).containsExactly("scripted", "tables");
        assertThat(api.get(room + "/drafts/api/earlier").body()).contains("typed");
    }

    @Test
    void anEditOnTheBoardStoresNothingSoThatItCanBeSentTwice() throws Exception {
        String room = designing();
        Map<String, String> edit = Map.of("text", DRAWING, "what", "create", "name", "Redis", "x", "0", "y", "0");
        String first = api.form(room + "/board", edit).body();

        assertThat(Jsoup.parse(first).select("#board [data-component]")).hasSize(2);
        assertThat(api.form(room + "/board", edit).body()).isEqualTo(first);
        assertThat(page(room).select("#board [data-component]")).isEmpty();
    }

    @Test
    void anEstimateCountsAsItIsTypedAndAPostedOneReplacesItsDraft() throws Exception {
        String room = post("/design/url-shortener", Map.of("level", "junior"));
        post(room + "/go", Map.of("step", "estimate"));
        String address = room + "/drafts/estimate-requests";
        type(address, "2 + 2", 1);
        assertThat(page(room).select("#sum-requests").attr("data-text")).isEqualTo("2 + 2");

        post(room + "/estimate", Map.of("id", "requests", "text", "100,000 * 101 / 86,400 * 2"));
        String heard = page(room).select("#sum-requests").attr("data-text");
        assertThat(heard).contains("86");
        assertThat(draft(address)).isEqualTo(heard);
    }

    @Test
    void anUnsentAnswerCountsButEntersTheJournalOnlyWithTheNextEvent() throws Exception {
        String round = post("/mocks/single", Map.of("type", "behavioral"));
        String box = round + "/drafts/0";
        List<String> before = entries();
        type(box, "I rewrote", 1);
        type(box, "I rewrote the billing job.", 2);
        assertThat(entries()).isEqualTo(before);
        assertThat(page(round).select("#notes").text()).isEqualTo("I rewrote the billing job.");

        post(round + "/answer", Map.of("item", "0", "notes", "yes", "text", "I rewrote the billing job."));
        assertThat(page(round).select("#notes").text()).isEmpty();

        type(box, "Refunds fell by half.", 4);
        post(round + "/end", Map.of());
        assertThat(String.join("\n", entries())).containsOnlyOnce("Refunds fell by half.");
        assertThat(put(box, "too late", 5).statusCode()).isEqualTo(409);
    }

    @Test
    void savingAFormClosesItsDraftUnlessItWasEditedSince() throws Exception {
        String name = "note.problem:merge-intervals";
        String address = "/drafts/" + name;
        String note = "/notes/problem/merge-intervals";
        List<String> before = entries();
        String sent = type(address, "one", 1);
        String latest = type(address, "two", 2);
        assertThat(entries()).isEqualTo(before);

        post(note, Map.of("markdown", "one", "draft-name", name, "draft-version", sent));
        assertThat(draft(address)).isEqualTo("two");
        post(note, Map.of("markdown", "two", "draft-name", name, "draft-version", latest));
        type(address, "two", 2); // a closing tab's copy, which arrives late
        assertThat(draft(address)).isEmpty();
    }

    @Test
    void theDraftOfANoteIsHiddenInAMockRound() throws Exception {
        String address = "/drafts/note.problem:two-sum";
        type(address, "Use a map", 1);
        String round = post("/interview/two-sum", Map.of());

        assertThat(api.get(address).statusCode()).isEqualTo(409);
        assertThat(api.get(address + "/earlier").statusCode()).isEqualTo(409);
        post(round + "/end", Map.of());
        assertThat(draft(address)).isEqualTo("Use a map");
    }

    @Test
    void aListThatChangedSinceItsFormWasOpenedIsNotReplaced() throws Exception {
        String list = post("/lists", Map.of("name", "Mine", "text", "Two Sum"));
        String seen = page(list).select("[name=seen]").val();
        post(list, Map.of("name", "Mine", "text", "Two Sum\nMerge Intervals", "seen", seen));

        HttpResponse<String> stale = api.form(list, Map.of("name", "Renamed", "text", "Two Sum", "seen", seen));
        assertThat(stale.statusCode()).isEqualTo(409);
        assertThat(Jsoup.parse(stale.body()).select("#name").val()).isEqualTo("Renamed");
        assertThat(page(list).select("#list-text").text()).contains("Merge Intervals");
    }

    @Test
    void aDesignWithHundredsOfErrorsShowsTheFirstFew() throws Exception {
        String parts = IntStream.range(0, 500)
                .mapToObj(i -> "  p" + i + ": {kind: service}\n")
                .collect(Collectors.joining("", "entry: p0\ncomponents:\n", ""));
        List<String> shown = Jsoup.parse(
                        api.form("/simulator", Map.of("text", parts)).body())
                .select("#mistakes p")
                .eachText();

        assertThat(shown).hasSize(6).last().asString().containsPattern("There are 49\\d more errors");
    }
}
