package onsite.app.exercises.questions;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import onsite.app.ApiClient;
import onsite.app.PastedReadings;
import onsite.app.Ran;
import onsite.app.RecordedCandidate.MovedClock;
import onsite.app.Server;
import onsite.app.TestContent;
import onsite.app.TestContext;
import onsite.app.interview.feedback.ScriptedReader;
import onsite.app.interview.room.RoundClient;
import onsite.app.platform.modelclient.ChatServer;
import onsite.app.platform.text.RecordJson;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Document;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A résumé with a language model, from the preview to the erasure.
@Tag("slow")
class ResumePagesTest {

    private static final String QUOKKA = "Cut the Quokka checkout's \"p99\" latency from 900 ms to 200 ms.";
    private static final String WOMBAT = "Moved the Wombat ledger to PostgreSQL without downtime.";
    private static final String WORK = "• " + QUOKKA + "\n• " + WOMBAT + "\n• Ran the Numbat reading group.";
    private static final String ANSWER = "I profiled the service, and replaced forty queries with one.";

    @TempDir
    private Path home;

    private final MovedClock clock = new MovedClock();
    private Server server;
    private ApiClient api;
    private ChatServer chat;

    @BeforeEach
    void start() throws Exception {
        clock.setLocal("2026-11-09T12:00");
        server = Server.start(TestContext.of(home, System.out, clock), 0);
        api = new ApiClient(server.address());
        chat = new ChatServer();
        chat.connect(api, "");
        reply(Map.of("claims", List.of(QUOKKA, "Invented the Dingo protocol.", "the Wombat ledger")));
    }

    @AfterEach
    void stop() {
        chat.close();
        server.close();
    }

    private void reply(Map<String, ?> json) {
        chat.behave(_ -> ChatServer.saying(RecordJson.write(json)));
    }

    private Document page(String path) throws Exception {
        HttpResponse<String> response = api.get(path);
        assertThat(response.statusCode()).as(path).isEqualTo(200);
        return Jsoup.parse(response.body());
    }

    /// @return where it leads
    private String post(String path, Map<String, String> fields) throws Exception {
        HttpResponse<String> response = api.form(path, fields);
        assertThat(response.statusCode()).as(response.body()).isEqualTo(303);
        return response.headers().firstValue("Location").orElseThrow();
    }

    private Document preview() throws Exception {
        return Jsoup.parse(api.form("/paste/resume", Map.of("resume", "Call 555-0100\n" + WORK))
                .body());
    }

    private String send() throws Exception {
        return post(
                "/paste/resume/send",
                Map.of(
                        "resume",
                        WORK,
                        "server",
                        preview().select("[name=server]").val()));
    }

    private Document outcome() throws Exception {
        Document page;
        do {
            page = page(post("/paste/resume/wait", Map.of()));
        } while (!page.select("main [data-soon]").isEmpty());
        return page;
    }

    private String begin(Document lines) throws Exception {
        String fields = lines.select("[name=question][checked]").eachAttr("value").stream()
                .map(id -> "question=" + id)
                .collect(Collectors.joining("&"));
        return api.send(api.to("/mocks/resume")
                        .header("Content-Type", "application/x-www-form-urlencoded")
                        .POST(HttpRequest.BodyPublishers.ofString(fields)))
                .headers()
                .firstValue("Location")
                .orElseThrow();
    }

    private void say(String round, int item, String text) throws Exception {
        page(post(round + "/answer", Map.of("item", String.valueOf(item), "text", text)));
        new RoundClient(api, round).awaitTurn();
    }

    /// Searches a new export, and the bytes of the database's files. A failure shows only the text around a match.
    private void assertNowhere(String... words) throws Exception {
        assertLacks("the export", api.get("/export.json").body(), words);
        for (Path file : List.of(home.resolve("onsite.db"), home.resolve("onsite.db-wal"))) {
            String bytes = Files.exists(file) ? Files.readString(file, StandardCharsets.ISO_8859_1) : "";
            assertLacks(file.toString(), bytes, words);
        }
    }

    private static void assertLacks(String place, String text, String... words) {
        for (String word : words) {
            int at = text.indexOf(word);
            assertThat(at)
                    .withFailMessage(() -> place + " has " + text.substring(Math.max(0, at - 200), at + word.length()))
                    .isNegative();
        }
    }

    private String run(Path data, String... words) {
        Ran ran = Ran.of(Map.of("ONSITE_HOME", data.toString()), data, TestContent.FEW, clock, _ -> 0, words);
        assertThat(ran.exit()).as(ran.out() + ran.err()).isZero();
        return ran.out();
    }

    @Test
    void onlyWhatThePageShowedIsSentAndOnlyTheResumesOwnWordsAreAsked() throws Exception {
        Document preview = preview();
        assertThat(preview.select("#recipient").text())
                .contains(URI.create(chat.address()).getAuthority());
        assertThat(preview.select("#send textarea").text()).contains("555-0100");
        assertThat(api.form("/paste/resume/send", Map.of("resume", WORK, "server", "another"))
                        .statusCode())
                .isEqualTo(409);
        assertThat(chat.requests()).isEmpty();

        send();
        Document lines = outcome();

        assertThat(chat.requests())
                .extracting(ChatServer.Request::text)
                .containsExactly(preview.expectFirst("#instructions").wholeText() + "\n\n" + WORK);
        assertThat(lines.select("#saved-lines label").eachText()).containsExactly(QUOKKA, WOMBAT);
        assertThat(page("/search?q=wombat").text()).contains("Résumé: " + WOMBAT);
        String round = begin(lines);
        assertThat(page(round).select("#talk").text()).contains("Question 1 of 2", QUOKKA);
        assertThat(page(post(round + "/item", Map.of("item", "1")))
                        .select("#talk")
                        .text())
                .contains(WOMBAT);
        assertThat(begin(page("/paste/resume"))).isEqualTo(round);
        assertNowhere("555-0100", "Numbat", "Dingo");
        assertThat(api.form("/mocks/resume", Map.of()).statusCode()).isEqualTo(422);
    }

    @Test
    void noPageWaitsForTheModel() throws Exception {
        chat.hang();

        assertThat(page(send()).select("h1").text()).isEqualTo("The model is reading your résumé.");
    }

    @Test
    void afterAUselessReplyTheTextIsStillThere() throws Exception {
        reply(Map.of("claims", List.of("Invented the Dingo protocol.")));
        send();

        Document page = outcome();

        assertThat(page.select("main [role=alert]").text()).isEqualTo("tiny didn't quote any line of your résumé.");
        assertThat(page.expectFirst("#send textarea").wholeText()).isEqualTo(WORK);
        assertThat(page.select("#lines button")).hasSize(3);
        assertNowhere("Quokka");
    }

    /// Leaves the lines in a conversation, a debrief and a day's list.
    private String playRound(Document lines) throws Exception {
        String round = begin(lines);
        page(round);
        chat.script(ChatServer.saying("Your résumé says, " + QUOKKA), ChatServer.saying("Why was Quokka so slow?"));
        say(round, 0, "Could you repeat the question?");
        say(round, 0, ANSWER);
        assertThat(page(round).text()).contains("Why was Quokka so slow?");
        say(round, 0, "Each item of the cart had its own query.");
        page(post(round + "/item", Map.of("item", "1")));
        say(round, 1, "We wrote to both databases for a month, and compared every row at night.");
        clock.pass(Duration.ofMinutes(20));
        page(post(round + "/end", Map.of()));
        String id = round.replace("/interview/session/", "");
        new PastedReadings(api)
                .read("round/" + id, ScriptedReader.grading("yes").saying("You know Quokka well."));
        assertThat(page(round).text()).contains("You know Quokka well.");
        post(
                "/welcome",
                Map.of(
                        "company",
                        "meta",
                        "stage",
                        "onsite",
                        "date",
                        "2026-12-09",
                        "level",
                        "mid",
                        "hours",
                        "2",
                        "language",
                        "python"));
        post(
                lines.expectFirst("#saved-lines a").attr("href").replace("/paste/", "/questions/") + "/done",
                Map.of("rating", "1", "minutes", "5", "times", "0"));
        clock.pass(Duration.ofDays(3));
        page("/today");
        return round;
    }

    private void erase(Document lines, int index) throws Exception {
        String form = lines.select("#saved-lines a").get(index).attr("href");
        post(page(form).expectFirst("form:contains(Delete question)").attr("action"), Map.of());
        post(page("/trash").expectFirst("#deleted a").attr("href"), Map.of());
    }

    @Test
    void anErasedLineLeavesOnlyTheCandidatesOwnAnswers(@TempDir Path elsewhere) throws Exception {
        send();
        Document lines = outcome();
        String round = playRound(lines);
        String older = Files.writeString(
                        elsewhere.resolve("older.json"), api.get("/export.json").body())
                .toString();
        run(elsewhere, "import", older, "--yes");
        String grade = page(round).select("h1").text();

        erase(lines, 0);

        assertNowhere("Quokka", "900 ms");
        assertThat(api.get("/export.json").body()).contains(ANSWER);
        assertThat(page(round).text())
                .contains(ANSWER, WOMBAT, "A question that you erased")
                .doesNotContain("Quokka");
        assertThat(page(round).select("h1").text()).isEqualTo(grade);
        assertThat(page("/today").text()).doesNotContain("Quokka");

        erase(lines, 1);
        String newer = Files.writeString(
                        elsewhere.resolve("newer.json"), api.get("/export.json").body())
                .toString();
        assertThat(run(home, "import", older, "--yes"))
                .contains("they stay erased", "Everything else in this export is already here.");
        assertThat(run(elsewhere, "import", newer, "--yes")).startsWith("Everything in this export is already here.");

        assertNowhere("Quokka", "Wombat");
        assertThat(page(round).text()).contains(ANSWER).doesNotContain("Quokka", "Wombat");
        assertThat(page(round).select("h1").text()).isEqualTo(grade);
        for (String path : List.of("/mocks", "/progress", "/today", "/plan")) {
            assertThat(page(path).text()).as(path).doesNotContain("Quokka", "Wombat");
        }
    }
}
