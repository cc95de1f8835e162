package onsite.app.exercises.questions;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import onsite.app.ApiClient;
import onsite.app.PastedReadings;
import onsite.app.Ran;
import onsite.app.RecordedCandidate.MovedClock;
import onsite.app.Server;
import onsite.app.TestContent;
import onsite.app.TestContext;
import onsite.app.interview.feedback.ScriptedReader;
import onsite.app.interview.room.RoundClient;
import onsite.app.platform.answers.QuestionFinder;
import onsite.app.platform.modelclient.ChatServer;
import onsite.app.platform.registry.PastedQuestion;
import onsite.app.platform.store.Store;
import onsite.app.platform.store.erasure.Erasable;
import onsite.exercise.interview.Question;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Document;
import org.jsoup.nodes.Element;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A pasted question or a line of a résumé over HTTP, from the form to the debrief.
@Tag("slow")
class PastedQuestionsTest {

    private static final String DEADLINE =
            "Describe a time when you missed a <b>hard</b> *deadline*, [say](https://example.org).";
    private static final String LINE = "Cut the checkout's p99 latency from 900 ms to 200 ms.";

    @TempDir
    private Path home;

    private final MovedClock clock = new MovedClock();
    private Server server;
    private ApiClient api;

    @BeforeEach
    void start() throws Exception {
        clock.setLocal("2026-11-09T12:00");
        server = Server.start(TestContext.of(home, System.out, clock), 0);
        api = new ApiClient(server.address());
    }

    @AfterEach
    void stop() {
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
        assertThat(response.statusCode()).as(path).isEqualTo(303);
        return response.headers().firstValue("Location").orElseThrow();
    }

    private String begin(String question) throws Exception {
        return send(
                "/mocks/pasted",
                Map.of("question", page(question).expectFirst("#pasted button").val()));
    }

    private void skipIntroduction(String round) throws Exception {
        Element skip = page(round).expectFirst("button:contains(Skip the introduction)");
        Map<String, String> fields = new HashMap<>(Map.of(skip.attr("name"), skip.val()));
        Element form = skip.parents().select("form").getFirst();
        form.select("input[type=hidden]").forEach(input -> fields.put(input.attr("name"), input.val()));
        api.form(form.attr("action"), fields);
    }

    private void say(String round, String text) throws Exception {
        new RoundClient(api, round).answer(text);
    }

    private String followUp(String round) throws Exception {
        return new RoundClient(api, round).press("probe");
    }

    private void run(Path data, String... words) {
        Ran ran = Ran.of(Map.of("ONSITE_HOME", data.toString()), data, TestContent.FEW, clock, _ -> 0, words);
        assertThat(ran.exit()).as(ran.out() + ran.err()).isZero();
    }

    private void prepareForMeta() throws Exception {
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
                        "mid",
                        "hours",
                        "2",
                        "language",
                        "python"));
    }

    private void finish(String round) throws Exception {
        clock.pass(Duration.ofMinutes(6));
        send(round + "/end", Map.of());
        clock.pass(Duration.ofMinutes(6));
    }

    @Test
    void aPastedQuestionIsListedFoundAndAskedAsPlainText() throws Exception {
        assertThat(page("/search?q=zebra").select("a[href=/paste?text=zebra]")).isNotEmpty();
        String question = send("/paste", Map.of("text", DEADLINE));

        assertThat(send("/paste", Map.of("text", DEADLINE + "\n"))).isEqualTo(question);
        assertThat(page(question).select(".asked-aloud").text()).isEqualTo(DEADLINE);
        assertThat(page("/questions").select("a").eachAttr("href")).contains(question);
        assertThat(page("/search?q=missed+hard+deadline").select("a").eachAttr("href"))
                .contains(question);
        String round = begin(question);
        skipIntroduction(round);
        assertThat(page(round).text()).contains(DEADLINE);
        assertThat(begin(question)).isEqualTo(round);
    }

    @Test
    void aRoundOnItNeverCountsTowardReadinessAndOutlivesIt() throws Exception {
        prepareForMeta();
        String question = send("/paste", Map.of("text", DEADLINE));
        String round = begin(question);
        finish(round);

        assertThat(page(page("/today").expectFirst("#next-interview").attr("href"))
                        .select(".standing")
                        .text())
                .doesNotContain("passed");
        assertThat(page("/progress").text()).doesNotContain("You left 1 unfinished", "Get feedback on");
        assertThat(page(round).text()).contains("You brought this question yourself.");
        assertThat(page("/plan").select("#weeks")).isNotEmpty();

        String form = question.replace("/questions/", "/paste/");
        send(
                form,
                Map.of(
                        "text",
                        "Describe a time when you were late.",
                        "seen",
                        page(form).select("[name=seen]").val()));
        assertThat(page(question).select("h1").text()).isEqualTo("Describe a time when you were late.");
        String deleted = send(form + "/delete", Map.of());
        assertThat(api.get(question).statusCode()).isEqualTo(404);
        assertThat(page(round).text()).contains("you missed a").doesNotContain("you were late");
        for (String path : List.of(round, "/mocks", "/progress", "/today")) {
            assertThat(page(path).text()).as(path).doesNotContain("pasted-");
        }
        assertThat(send(page(deleted).expectFirst("form[role=status]").attr("action"), Map.of()))
                .isEqualTo(question);
    }

    @Test
    void onlyThePickedLineOfAResumeIsKeptAndItCanBeErased() throws Exception {
        String resume = "555-0100\n• " + LINE + "\n• Ran the zebra project for two years.";
        Document lines =
                Jsoup.parse(api.form("/paste/resume", Map.of("resume", resume)).body());
        assertThat(lines.select("#lines button").eachAttr("value")).hasSize(2).startsWith(LINE);

        String question = send("/paste", Map.of("line", LINE));
        assertThat(page(question).select(".asked-aloud").text())
                .isEqualTo("Walk me through this line of your résumé: “" + LINE + "”");
        var stored = server.store().journal().entries(PastedQuestion.KIND);
        assertThat(stored.current()).extracting(entry -> entry.body().text()).containsExactly(LINE);

        String round = begin(question);
        finish(round);
        String id = stored.current().getFirst().id();
        assertThat(page("/erase").text()).contains("Pasted question", "Résumé: " + LINE);
        assertThat(server.store().journal().erasures().erase(Erasable.Type.QUESTION, id, clock.instant()))
                .isTrue();
        assertThat(stored.find(id)).isEmpty();
        assertThat(page("/questions").text()).doesNotContain(LINE);
        assertThat(page(round).text()).contains("A question that you erased");
    }

    @Test
    void badInputGetsASentenceAndStaysInTheForm() throws Exception {
        String essay = "why\n".repeat(300).strip();

        Document tooLong = Jsoup.parse(api.form("/paste", Map.of("text", essay)).body());

        assertThat(tooLong.select(".complaint").text())
                .startsWith("A behavioral question can have up to 1,000 characters.");
        assertThat(tooLong.expectFirst("[name=text]").wholeText()).isEqualTo(essay);
        assertThat(api.form("/paste", Map.of("text", " ")).statusCode()).isEqualTo(422);
        assertThat(api.form("/paste/resume", Map.of("resume", "Java, Go")).statusCode())
                .isEqualTo(422);
        assertThat(api.form("/mocks/pasted", Map.of("question", "question:made-a-mistake"))
                        .statusCode())
                .isEqualTo(404);
    }

    @Test
    void aQuestionThatOnsiteLacksAPastProjectAndAResumeEachLeadToARound() throws Exception {
        Document paste =
                page(page("/search?q=Google+Docs").expectFirst("#paste-offer a").attr("href"));
        assertThat(paste.select("[name=text]").text()).isEqualTo("Google Docs");
        assertThat(paste.select("#question-form button").eachAttr("formaction"))
                .containsExactly("/pasted-problems", "/pasted-designs");

        Element project = page("/questions/migration").expectFirst("#project");
        String deepDive = send(
                project.attr("action"),
                Map.of("question", project.expectFirst("button").val()));
        assertThat(page(deepDive).select("#talk-log").text()).contains("a large migration");
        say(deepDive, "I moved our billing data to PostgreSQL last year.");
        assertThat(followUp(deepDive)).endsWith("?");
        finish(deepDive);
        assertThat(page(deepDive).text()).contains("You picked this question yourself.");

        String behavioral = send("/mocks/single", Map.of("type", "behavioral"));
        assertThat(page(behavioral).select("#introduction a").attr("href")).isEqualTo("/paste#resume");
        say(behavioral, "Grill me on my résumé.");
        assertThat(page(behavioral).select("#resume-offer").text())
                .isEqualTo("This interviewer hasn't seen your résumé. To get questions about it, paste it after this"
                        + " round.");
        assertThat(paste.select("form#resume")).hasSize(1);
    }

    @Test
    void listsAndAnInterviewsPageOfferPasting() throws Exception {
        prepareForMeta();

        assertThat(page(page("/today").expectFirst("#next-interview").attr("href"))
                        .select("a[href=/paste]"))
                .hasSize(1);
        String list =
                send("/lists", Map.of("name", "From a forum", "text", "https://leetcode.com/problems/zebra-crossing/"));
        assertThat(page(list).select(".elsewhere a.paste").attr("href"))
                .isEqualToIgnoringCase("/pasted-problems?text=Zebra+Crossing");
    }

    @Test
    void anOpinionIsNeitherAskedNorGradedAsAStory() throws Exception {
        String question = send("/paste", Map.of("text", "Tell me about your greatest weakness.", "kind", "opinion"));
        String round = begin(question);
        skipIntroduction(round);

        say(round, "I take on too many reviews, so my own work slips. I now cap them at two a day.");
        assertThat(followUp(round)).isEqualTo("What in your own experience led you to that?");
        finish(round);
        String subject = round.replace("/interview/session/", "round/");
        var readings = new PastedReadings(api);
        assertThat(readings.request(subject)).contains("not for a story");
        readings.read(subject, ScriptedReader.grading("yes"));
        assertThat(page(round).select("#outcome").text()).isEqualTo("Yes.");

        String form = question.replace("/questions/", "/paste/");
        assertThat(page(form).select("[name=kind][checked]").val()).isEqualTo("opinion");
        send(form, Map.of("text", DEADLINE, "kind", "story"));
        assertThat(page(question).text()).contains("One real situation");
    }

    @Test
    void aModelThatInterviewsGetsTheQuestion() throws Exception {
        try (var chat = new ChatServer()) {
            chat.connect(api, "");
            String round = begin(send("/paste", Map.of("text", DEADLINE)));
            skipIntroduction(round);

            say(round, "Last spring I shipped the billing export two weeks late.");

            assertThat(chat.requests().getFirst().text()).contains(DEADLINE);
        }
    }

    @Test
    void itComesUpForReview() throws Exception {
        String question = send("/paste", Map.of("text", DEADLINE));
        prepareForMeta();
        send(question + "/done", Map.of("rating", "1", "minutes", "5", "times", "0"));

        clock.pass(Duration.ofDays(3));

        assertThat(page("/today").select("a").eachAttr("href")).contains(question);
    }

    @Test
    void everyKindSurvivesAnExportAndABackup(@TempDir Path elsewhere) throws Exception {
        send("/paste", Map.of("text", DEADLINE));
        send("/paste", Map.of("text", "Why us?", "kind", "opinion"));
        String line = send("/paste", Map.of("line", LINE));
        List<Question> pasted = pasted(server.store());
        Path export = Files.writeString(
                elsewhere.resolve("all.json"), api.get("/export.json").body());
        run(home, "backup");
        send(line.replace("/questions/", "/paste/") + "/delete", Map.of());

        run(home, "restore");
        run(elsewhere, "import", export.toString(), "--yes");

        assertThat(pasted(server.store())).hasSize(3).isEqualTo(pasted);
        try (Store imported = Store.open(elsewhere.resolve("onsite.db"))) {
            assertThat(pasted(imported)).isEqualTo(pasted);
        }
    }

    private static List<Question> pasted(Store store) {
        return QuestionFinder.pasted(
                store.journal().entries(PastedQuestion.KIND).current());
    }
}
