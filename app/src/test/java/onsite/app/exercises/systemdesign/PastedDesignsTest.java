package onsite.app.exercises.systemdesign;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import onsite.app.ApiClient;
import onsite.app.PastedReadings;
import onsite.app.RecordedCandidate.MovedClock;
import onsite.app.RecordedPractice;
import onsite.app.RecordedVersion;
import onsite.app.Server;
import onsite.app.TestContext;
import onsite.app.TestGroup;
import onsite.app.interview.feedback.ScriptedReader;
import onsite.app.platform.modelclient.ChatServer;
import onsite.app.platform.registry.PastedDesign;
import onsite.app.platform.store.erasure.Erasable;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Document;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// A pasted design question over HTTP, from the form to the debrief.
@Tag("slow")
@Timeout(120)
class PastedDesignsTest {
    private static final String QUESTION = "Design Google Docs";
    private static final String SCALE = "40 million people edit each day.";
    private static final String DIVE = "Two people type at the <b>same</b> position. What happens?";
    private static final Map<String, String> FACTS = Map.of(
            "text",
            QUESTION,
            "features",
            "People edit a document together.",
            "scale",
            SCALE,
            "answers",
            "Can people edit offline? No, leave that out.",
            "dives",
            DIVE);
    private static final String PROPOSAL = """
        {"features": "People edit a document together.", "scale": "40 million people edit each day.",
         "targets": "Others see an edit within 200 ms.", "answers": ["Can people edit offline? No, leave that out."],
         "dives": ["Two people type at the same position. What happens?", "A document server dies. What's lost?"]}\
        """;
    private static final String DRAWING =
            "components: {editor: {kind: service, calls: [operations]}, operations: {kind: database}}";

    /// Words that claim or promise a measurement.
    private static final String MEASURED =
            "(?is).*(?:simulat|measur|of 20|shall I (?:run|try)|handles the peak|it held|a month).*";

    @TempDir
    private Path home;

    private final MovedClock clock = new MovedClock();
    private Server server;
    private ApiClient api;
    private ChatServer model;

    @BeforeEach
    void start() throws Exception {
        clock.setLocal("2026-11-09T12:00");
        server = Server.start(TestContext.of(home, System.out, clock), 0);
        api = new ApiClient(server);
        model = new ChatServer();
    }

    @AfterEach
    void stop() {
        model.close();
        server.close();
    }

    private Document page(String path) throws Exception {
        HttpResponse<String> response = api.get(path);
        assertThat(response.statusCode()).as(path).isEqualTo(200);
        return Jsoup.parse(response.body());
    }

    /// @return where it leads
    private String send(String path, Map<String, String> fields) throws Exception {
        HttpResponse<String> response = api.form(path, fields);
        assertThat(response.statusCode()).as(path + response.body()).isEqualTo(303);
        return response.headers().firstValue("Location").orElseThrow();
    }

    private String paste(String text) throws Exception {
        return send("/pasted-designs", Map.of("text", text));
    }

    private static String form(String question) {
        return question.replace("/design/", "/pasted-designs/");
    }

    private static String id(String address) {
        return address.substring(address.lastIndexOf('/') + 1);
    }

    private void edit(String question, Map<String, String> fields) throws Exception {
        var all = new HashMap<>(fields);
        all.put("seen", page(form(question)).select("[name=seen]").val());
        send(form(question), all);
    }

    private String pasteWithFacts() throws Exception {
        String question = paste(QUESTION);
        edit(question, FACTS);
        return question;
    }

    private Document afterProposal(String question) throws Exception {
        while (!page(question).select("#facts [data-soon]").isEmpty()) {
            send(form(question) + "/wait", Map.of());
        }
        return page(question);
    }

    private String begin(String question) throws Exception {
        return send(question, Map.of("level", "senior"));
    }

    private void say(String room, String text) throws Exception {
        talk(room, "/ask", Map.of("text", text));
    }

    /// @return the answer, without the question before it
    private String lookUp(String room, String fact) throws Exception {
        return talk(room, "/ask", Map.of("question", fact)).split("” ", 2)[1];
    }

    /// @return the conversation's last line
    private String press(String room, String action, Map<String, String> fields) throws Exception {
        clock.pass(Duration.ofMinutes(1));
        return lastLine(page(send(room + action, fields)));
    }

    private String talk(String room, String action, Map<String, String> fields) throws Exception {
        clock.pass(Duration.ofMinutes(1));
        assertThat(api.talk(room, action, fields).statusCode()).isEqualTo(303);
        return lastLine(page(room));
    }

    private static String lastLine(Document page) {
        assertClaimsNoMeasurement(page);
        return page.select("#talk-log .prose").getLast().text();
    }

    private static void assertClaimsNoMeasurement(Document page) {
        Document rest = page.clone();
        assertThat(rest.select("#unsimulated").remove()).hasSize(1);

        assertThat(rest.select("#facts dt").eachText()).isSubsetOf("Result", "Hints");
        rest.select("#facts-title, #readers").remove(); // they're the same for every kind of round
        assertThat(rest.select("main").text().replace("Onsite doesn't simulate a question that you bring.", ""))
                .isNotEmpty()
                .doesNotMatch(MEASURED);
    }

    private void explain(String room) throws Exception {
        say(room, "Each edit goes to the editor service, which orders it and appends it to the operations table.");
        send(room + "/go", Map.of("step", "deep-dive", "review", "yes"));
        say(room, "The editor service transforms the later edit against the earlier one, at the cost of one owner.");
        send(room + "/next", Map.of());
        say(room, "A follower has every acknowledged operation, so it takes over, and clients send the rest again.");
        send(room + "/next", Map.of());
    }

    private Document finish(String room) throws Exception {
        clock.pass(Duration.ofMinutes(20));
        return page(send(room + "/end", Map.of("review", "yes")));
    }

    /// @return the subject of its debrief
    private static String subject(Document debrief) {
        return debrief.expectFirst("a[href$=/friend]").attr("href").replaceAll("^/read/|/friend$", "");
    }

    @Test
    void theInterviewerAnswersFromTheFactsAndAReaderDecidesTheGrade() throws Exception {
        String question = pasteWithFacts();
        assertThat(page(question).select("details#fixed-facts:not([open])").text())
                .contains(SCALE, DIVE);

        String room = begin(question);
        assertThat(page(room).select("#whiteboard, [role=timer]")).hasSize(2);
        assertThat(page(room).text()).doesNotContain(SCALE, DIVE);
        assertThat(lookUp(room, "scale")).startsWith(SCALE);
        assertThat(lookUp(room, "answer-3")).contains("No, leave that out.");
        assertThat(lookUp(room, "targets")).endsWith("Assume a number, and state it.");
        assertThat(page(room).select("#confirmed li")).hasSize(2);
        assertThat(press(room, "/go", Map.of("step", "estimate"))).contains("at peak?");
        say(room, "40M people times 200 edits a day is about 100,000 a second.");
        press(room, "/go", Map.of("step", "design"));
        send(room + "/draw", Map.of("text", DRAWING));
        assertThat(talk(room, "/hint", Map.of())).startsWith("Follow one write");
        assertThat(api.get("/api/v1/briefings/"
                                + id(page("/mocks")
                                        .expectFirst("a[href^=/interview/session/]")
                                        .attr("href")))
                        .body())
                .contains("Nothing simulates this design.");
        explain(room);
        assertThat(page(room).select("#talk-log").text()).contains(DIVE, "A machine that holds your data dies");

        Document unread = finish(room);
        assertClaimsNoMeasurement(unread);
        assertThat(unread.select("#standing").text()).isEqualTo("It has no grade until somebody reads it.");

        var chat = new PastedReadings(api);
        assertThat(chat.request(subject(unread)))
                .contains(
                        "Nothing has simulated or checked the drawing.",
                        "operations [database]",
                        "editor → operations",
                        SCALE);
        chat.read(subject(unread), ScriptedReader.grading("yes"));
        Document read = page(room);
        assertThat(read.select("#outcome").text()).isEqualTo("Yes.");
        assertThat(read.text()).contains("You brought this question yourself.").doesNotContain("of 20");
        assertThat(page("/mocks").text()).contains(QUESTION).doesNotContain("of 20");
    }

    @Test
    void wordsWithoutADrawingGetNoYes() throws Exception {
        String room = begin(paste(QUESTION));
        assertThat(lookUp(room, "scale")).endsWith("Assume a number, and state it.");
        explain(room);
        Document unread = finish(room);
        new PastedReadings(api).read(subject(unread), ScriptedReader.grading("yes"));

        assertThat(page(room).select("#outcome").text()).isEqualTo("No.");
        assertThat(page(room).select("#capped").text()).contains("You didn't draw a design.");
    }

    @Test
    void aDrawingWithoutWordsGetsNoYes() throws Exception {
        String room = begin(pasteWithFacts());
        send(room + "/draw", Map.of("text", DRAWING));
        Document debrief = finish(room);

        assertThat(debrief.select("#result").text()).doesNotContainIgnoringCase("yes");

        assertThat(page(room).text()).doesNotContain("needs fixing");
        assertThat(api.form(room + "/fix", Map.of()).statusCode()).isBetween(400, 422);
    }

    @Test
    void aRetryHasTheFactsOfItsRound() throws Exception {
        String question = pasteWithFacts();
        String room = begin(question);
        send(room + "/draw", Map.of("text", DRAWING));
        String before = String.valueOf(clock.instant().plusSeconds(30).toEpochMilli());
        explain(room);
        String subject = subject(finish(room));
        new PastedReadings(api).read(subject, ScriptedReader.grading("yes"));
        page(room);
        send(form(question) + "/delete", Map.of());

        String retry = send("/interview/session/" + id(subject) + "/retry", Map.of("item", "0", "before", before));

        assertThat(lookUp(retry, "scale")).startsWith(SCALE);
        assertClaimsNoMeasurement(page(send(retry + "/end", Map.of())));
    }

    @Test
    void aRoundKeepsItsFactsAfterAnEditADeletionAndAnErasure() throws Exception {
        String question = pasteWithFacts();
        String room = begin(question);
        clock.pass(Duration.ofMinutes(1));
        edit(question, Map.of("text", "Design Notion", "scale", "Nine people use it."));
        assertThat(lookUp(room, "scale")).startsWith(SCALE);

        String deleted = send(form(question) + "/delete", Map.of());
        assertThat(api.get(question).statusCode()).isEqualTo(404);
        send(room + "/draw", Map.of("text", DRAWING));
        explain(room);
        new PastedReadings(api).read(subject(finish(room)), ScriptedReader.grading("yes"));
        String verdict = page(room).expectFirst("#outcome").text();
        assertThat(page("/mocks").text()).contains(QUESTION).doesNotContain("Notion");

        assertThat(send(page(deleted).expectFirst("form[role=status]").attr("action"), Map.of()))
                .isEqualTo(question);
        assertThat(lookUp(begin(question), "scale")).startsWith("Nine people use it.");

        assertThat(page("/erase").text()).contains("Pasted design question", "Design Notion");
        assertThat(page(room).text()).contains(QUESTION, DIVE, verdict);
        assertThat(server.store().journal().erasures().erase(Erasable.Type.DESIGN, id(question), clock.instant()))
                .isTrue();
        assertThat(api.get(room).statusCode()).isEqualTo(404);
        assertThat(api.get("/export.json").body()).doesNotContain(DIVE, "Nine people use it.");
        for (String path : List.of("/mocks", "/progress", "/today", "/systems")) {
            assertThat(page(path).text()).as(path).doesNotContain("pasted-", "Notion");
        }
    }

    @Test
    void itIsListedFoundAndReviewedButNeverCountsTowardReadiness() throws Exception {
        send(
                "/welcome",
                Map.of(
                        "company",
                        "meta",
                        "stage",
                        "onsite",
                        "date",
                        "2026-12-09",
                        "level",
                        "senior",
                        "hours",
                        "2",
                        "language",
                        "python"));
        assertThat(page("/systems").select("a[href=/pasted-designs]")).isNotEmpty();
        assertThat(page("/pasted-designs?text=Design+Figma")
                        .select("[name=text]")
                        .text())
                .isEqualTo("Design Figma");
        String question = pasteWithFacts();
        assertThat(paste(QUESTION + "\n")).isEqualTo(question);
        assertThat(page("/systems").text()).contains("Pasted questions", QUESTION);
        assertThat(page("/search?q=Google+Docs").select("a").eachAttr("href")).contains(question);

        String room = begin(question);
        send(room + "/draw", Map.of("text", DRAWING));
        explain(room);
        Document debrief = finish(room);
        new PastedReadings(api).read(subject(debrief), ScriptedReader.grading("yes"));
        assertThat(page(page("/today").expectFirst("#next-interview").attr("href"))
                        .select(".standing")
                        .text())
                .isNotEmpty()
                .doesNotContainIgnoringCase("passed");

        send(
                debrief.expectFirst("form[aria-labelledby=done]").attr("action"),
                Map.of("rating", "2", "minutes", "45", "times", "0"));
        assertThat(page(question).select("#state").text()).startsWith("Done once, due in");
        assertThat(page(room).select("form[aria-labelledby=done]")).isEmpty();
        clock.pass(Duration.ofDays(1));
        assertThat(page("/plan").select("a").eachAttr("href")).contains(question);
    }

    @Test
    void anExportBringsItBackWithItsRounds(@TempDir Path other) throws Exception {
        String question = pasteWithFacts();
        String room = begin(question);
        send(room + "/draw", Map.of("text", DRAWING));
        explain(room);
        new PastedReadings(api).read(subject(finish(room)), ScriptedReader.grading("yes"));
        String verdict = page(room).expectFirst("#outcome").text();

        importInto(other, api.get("/export.json").body());

        assertThat(page(question).select("#fixed-facts").text()).contains(SCALE);
        assertThat(page(room).text()).contains(verdict, DIVE);
    }

    @Test
    void anExportWithARoundsDamagedFactsIsRefused(@TempDir Path other) throws Exception {
        finish(begin(pasteWithFacts()));
        // Only the round's copy follows a `Freeze`.
        String damaged = api.get("/export.json")
                .body()
                .replaceFirst("(?s)(\"Freeze\".*?\")Can people edit offline\\?", "$1Offline");
        Path file = Files.writeString(other.resolve("export.json"), damaged);

        assertThat(RecordedVersion.ran(other, other, "import", file.toString()).err())
                .contains("of kind 'design-interview'", "Nothing was imported.");
    }

    private void importInto(Path other, String export) throws Exception {
        RecordedPractice.run(
                other,
                "import",
                Files.writeString(other.resolve("export.json"), export).toString());
        server.close();
        server = Server.start(TestContext.of(other, System.out, clock), 0);
        api = new ApiClient(server);
    }

    @Test
    void theModelProposesFactsInTheBackgroundAndThenInterviewsFromThem() throws Exception {
        model.connect(api, "");
        var mayReply = new CountDownLatch(1);
        model.behave(_ -> {
            mayReply.await();
            return ChatServer.saying(PROPOSAL);
        });
        String question = paste(QUESTION);
        assertThat(page(question).select("#facts [role=status]").text()).startsWith("tiny is choosing");
        mayReply.countDown();
        assertThat(afterProposal(question).select("#facts").text())
                .contains("tiny proposed these facts", "within 200 ms");

        String room = begin(question);
        model.behave(_ -> ChatServer.saying("Within 200 ms."));
        say(room, "Does typing have to feel snappy for the others?");
        ModelLedDesignTest.awaitTurn(api, room);
        assertThat(page(room).select("#talk-log .prose").getLast().text()).isEqualTo("Within 200 ms.");
        assertThat(model.requests().getLast().text())
                .contains("Others see an edit within 200 ms.", "Nothing can simulate this design");
    }

    @Test
    void aFailedProposalKeepsTheQuestionAndCanBeRepeated() throws Exception {
        model.connect(api, "");
        model.behave(_ -> ChatServer.saying(PROPOSAL.replace(SCALE, "many ".repeat(200))));
        String question = paste(QUESTION);

        Document failed = afterProposal(question);
        assertThat(failed.select("h1").text()).isEqualTo(QUESTION);
        assertThat(failed.select("#facts .notice").text()).startsWith("tiny didn't send facts that Onsite can use.");
        assertThat(model.requests()).hasSize(2);

        model.behave(_ -> ChatServer.saying(PROPOSAL));
        send(failed.expectFirst("#facts form").attr("action"), Map.of());
        assertThat(afterProposal(question).select("#fixed-facts").text()).contains(SCALE);
    }

    @Test
    void aLateProposalReplacesNoEdit() throws Exception {
        model.connect(api, "");
        var mayReply = new CountDownLatch(1);
        model.behave(_ -> {
            mayReply.await();
            return ChatServer.saying(PROPOSAL);
        });
        String question = paste(QUESTION);
        edit(question, Map.of("text", "Design Notion"));
        mayReply.countDown();

        assertThat(afterProposal(question).text()).contains("Design Notion").doesNotContain(SCALE);
    }

    @Test
    void anotherMemberOfAGroupCannotSeeIt(@TempDir Path shared) throws Exception {
        try (TestGroup group = TestGroup.start(shared)) {
            api = group.signedIn("ada");
            String question = pasteWithFacts();
            String room = begin(question);
            api = group.signedIn("bob");

            for (String path : List.of(question, form(question), room)) {
                assertThat(api.get(path).statusCode()).as(path).isEqualTo(404);
            }
            assertThat(page("/systems").text()).doesNotContain(QUESTION);
            assertThat(page("/search?q=Google+Docs").html()).doesNotContain(question);
        }
    }

    @Test
    void badInputGetsASentenceAndStaysInTheForm() throws Exception {
        String essay = "docs ".repeat(500).strip();
        Document tooLong =
                Jsoup.parse(api.form("/pasted-designs", Map.of("text", essay)).body());
        assertThat(tooLong.select(".complaint").text()).isEqualTo("Shorten this to 2,000 characters.");
        assertThat(tooLong.select("[name=text]").text()).isEqualTo(essay);
        assertThat(api.form("/pasted-designs", Map.of("text", "\u00a0")).statusCode())
                .isEqualTo(422);

        Document malformed = Jsoup.parse(api.form(
                        form(paste(QUESTION)),
                        Map.of("text", QUESTION, "answers", "No offline mode", "dives", "a\nb\nc\nd"))
                .body());
        assertThat(malformed.select(".complaint").eachText())
                .containsExactly(
                        "“No offline mode” needs a question, a question mark, and the answer.",
                        "Shorten this to 3 lines.");
        assertThat(api.get("/pasted-designs/url-shortener").statusCode()).isEqualTo(404);

        for (int i = 1; i < PastedDesign.COUNT_MAX; i++) {
            paste("Design number " + i);
        }
        assertThat(api.form("/pasted-designs", Map.of("text", "One more")).body())
                .contains("up to 100 pasted design questions");
    }

    @Test
    void theDebriefHasTheFactsThatWereNeverToldAndNoOthers() throws Exception {
        String room = begin(pasteWithFacts());
        lookUp(room, "scale");

        send(room + "/end", Map.of("review", "yes"));

        assertThat(page(room).select("#untold").text())
                .contains("No, leave that out.")
                .doesNotContain(SCALE);
    }
}
