package onsite.app.exercises.coding.pasting;

import static onsite.app.exercises.coding.pasting.ScriptedReplies.AUTHOR;
import static onsite.app.exercises.coding.pasting.ScriptedReplies.QUESTION;
import static onsite.app.exercises.coding.pasting.ScriptedReplies.RIGHT;
import static onsite.app.exercises.coding.pasting.ScriptedReplies.SOLVER;
import static onsite.app.exercises.coding.pasting.ScriptedReplies.WRONG;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.OutputStream;
import java.io.PrintStream;
import java.net.URI;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import onsite.app.ApiClient;
import onsite.app.Ran;
import onsite.app.RecordedCandidate.MovedClock;
import onsite.app.Server;
import onsite.app.TestContent;
import onsite.app.TestContext;
import onsite.app.platform.modelclient.ChatServer;
import onsite.app.platform.modelclient.LanguageModelSettings;
import onsite.app.platform.modelclient.LlmEndpoint;
import onsite.app.platform.registry.PastedProblems;
import onsite.app.platform.registry.PracticeEntry;
import onsite.app.platform.registry.PracticeEntryLog;
import onsite.app.platform.store.erasure.Erasable;
import onsite.coach.memory.Rating;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Document;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// A pasted coding question, from the form to its verdicts, with the real judge.
@Tag("slow")
@Timeout(300)
class PastedProblemsTest {
    private static final MovedClock CLOCK = new MovedClock();

    @TempDir
    private static Path home;

    private static Server server;
    private static Paster user;
    private static int pasted;

    @BeforeAll
    static void start() {
        CLOCK.setLocal("2026-11-09T12:00");
        server = Server.start(TestContext.of(home, System.out, CLOCK), 0);
        user = new Paster(new ApiClient(server));
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    private static String paste() throws Exception {
        return user.send("/pasted-problems", Map.of("text", "Question " + ++pasted + "\n" + QUESTION));
    }

    /// They all have the same files, so Onsite checks them once.
    private static String ready() throws Exception {
        String slug = "pasted-ready" + ++pasted;
        new PastedProblems(server.store().journal())
                .entries()
                .put(slug, ScriptedReplies.finished(AUTHOR), CLOCK.instant());
        assertThat(user.settled("/pasted-problems/" + slug).select("#ready")).isNotEmpty();
        return "/pasted-problems/" + slug;
    }

    private static Ran run(Path data, String... words) {
        return Ran.of(Map.of("ONSITE_HOME", data.toString()), data, TestContent.FEW, CLOCK, _ -> 0, words);
    }

    @Test
    void theModelInSetupMakesAnExerciseThatWorksLikeAnyOther() throws Exception {
        try (var chat = new ChatServer()) {
            chat.choose(user.api(), "tiny");
            int before = chat.requests().size();
            chat.behave(request -> ChatServer.saying(
                    request.text().contains("What to fix")
                            ? AUTHOR
                            : ScriptedReplies.to(request.text(), AUTHOR.replace("budget: int)", "budget: integer)"))));
            String address = paste();
            assertThat(user.page(address).select("#request").text()).contains("This sends the question to tiny");
            assertThat(chat.requests()).hasSize(before);

            Document proposal = user.step(address, "ask", Map.of("model", "yes"));
            assertThat(chat.requests().getLast().text()).contains("What to fix", "problem.yaml:5");
            assertThat(proposal.select("#assumptions").text()).contains("Every price is at least 1.");
            assertThat(proposal.select("#checked-examples").text())
                    .isEqualTo("The examples match the ones in your question.");
            assertThat(user.lists(address)).isFalse();

            assertThat(user.step(address, "confirm", Map.of("model", "yes")).select("#ready"))
                    .isNotEmpty();
            assertThat(chat.requests().getLast().text())
                    .contains("consecutive nights", "longestStay")
                    .doesNotContain("in a row", "Tests.java", "total -=", "sliding");
            assertThat(user.lists(address)).isTrue();

            JsonNode wrong = user.submit(address, WRONG);
            assertThat(wrong.path("verdict").asText()).isEqualTo("WA");
            assertThat(wrong.at("/failure/smallest/input").asText()).isEqualTo("[[1],0]");
            JsonNode right = user.submit(address, RIGHT);
            assertThat(right.path("verdict").asText()).isEqualTo("AC");
            assertThat(right.path("testsBy").asText()).isEqualTo("model");
            assertThat(user.result(right).select("#tests-by").text())
                    .startsWith("A model wrote these tests. A solution from a second conversation");
        } finally {
            new LanguageModelSettings(home).turnOff();
        }
    }

    @Test
    void hintsTheDebuggerTheTutorAndSearchKnowIt() throws Exception {
        String slug = Paster.slug(ready());
        String editor = "/problems/" + slug;
        user.submit(editor, WRONG);

        user.send(editor + "/hints/0", Map.of("mistake", "yes"));
        assertThat(user.page(editor).text()).contains("behaves like a solution that always stays one night");
        String run =
                ApiClient.body(slug, "python", WRONG).replaceFirst("\\{", "{\"inputs\": \"prices = [9], budget = 2\",");
        JsonNode recording = ApiClient.json(user.api().post("/api/v1/recordings", run));
        assertThat(recording.path("expected").asText()
                        + recording.path("answer").asText())
                .isEqualTo("01");
        assertThat(user.api()
                        .form("/api/v1/tutor/" + slug, Map.of("text", "Why is it wrong?", "turn", ""))
                        .body())
                .contains("consecutive nights", "prices = [1]");
        for (String list : List.of("/search?q=affordable+stay", "/problems?difficulty=medium")) {
            assertThat(user.page(list).select("a").eachAttr("href")).contains(editor);
        }
        assertThat(run(home, "problems", "affordable").out()).contains(slug);
        user.send(editor + "/editorial", Map.of());
        assertThat(user.page(editor).text()).contains("A model wrote this.", "total -= prices[first]");
    }

    @Test
    void aChatsRepliesArePastedAndADisagreementIsAQuestion() throws Exception {
        String address = paste();
        String request = user.page(address).expectFirst("#model-request").wholeText();
        for (String useless : List.of(request, "Sure! Which language would you like?")) {
            HttpResponse<String> refused = user.api().form(address + "/reply", Map.of("reply", useless));
            assertThat(refused.statusCode()).isEqualTo(422);
            assertThat(Jsoup.parse(refused.body()).expectFirst("#pasted-reply").wholeText())
                    .isEqualTo(useless.strip());
        }

        user.step(address, "reply", Map.of("reply", ScriptedReplies.MISREADING));
        user.step(address, "confirm", Map.of());
        Document conflict = user.step(address, "reply", Map.of("reply", SOLVER));
        assertThat(conflict.select("#decide pre").text()).matches("prices = \\[\\d]\nbudget = \\d 1 0");

        assertThat(user.step(address, "decide", Map.of("right", "second"))
                        .select("#model-request")
                        .text())
                .contains("The candidate's corrections", "the answer is 0");
        assertThat(user.step(address, "reply", Map.of("reply", AUTHOR)).select("#ready"))
                .isNotEmpty();
        JsonNode right = user.submit(address, RIGHT);
        assertThat(right.path("testsBy").asText()).isEqualTo("model-in-one-conversation");
        assertThat(user.result(right).select("#tests-by").text()).contains("one conversation wrote both solutions");
    }

    @Test
    void aModelMayDecline() throws Exception {
        String address = paste();

        Document page = user.step(address, "reply", Map.of("reply", "NO TASK: It doesn't say <b>what</b> to return."));

        assertThat(page.select("#stopped pre").text())
                .isEqualTo("The model found no coding task: It doesn't say <b>what</b> to return.");
        assertThat(user.page("/pasted-problems").select("#unfinished a").eachAttr("href"))
                .contains(address);
    }

    private static List<Rating> ratings(String address) throws Exception {
        user.page("/today");
        Map<String, Optional<PracticeEntry>> latest = new LinkedHashMap<>();
        new PracticeEntryLog(server.store().journal()).after(0, added -> latest.put(added.cause(), added.done()));
        return latest.values().stream()
                .flatMap(Optional::stream)
                .filter(entry -> entry.exercise().slug().text().equals(Paster.slug(address)))
                .map(entry -> entry.rating().orElse(Rating.AGAIN))
                .toList();
    }

    @Test
    void aDisputedVerdictChangesNoRating() throws Exception {
        String undisturbed = ready();
        user.submit(undisturbed, RIGHT);
        String address = ready();
        JsonNode wrong = user.submit(address, WRONG);
        user.submit(address, WRONG + "\n");
        user.submit(address, RIGHT);
        assertThat(ratings(address))
                .hasSize(3)
                .last()
                .isNotEqualTo(ratings(undisturbed).getFirst());

        Document page = user.page(user.result(wrong).expectFirst("#tests-by a").attr("href"));
        assertThat(page.select("#pasted-reason").text())
                .startsWith("For prices = [1], budget = 0, the tests expect 0.");
        assertThat(ratings(address)).hasSize(3);

        String disputed = user.send(
                address + "/dispute",
                Map.of("submission", wrong.path("id").asText(), "fix", "yes", "reason", "One night is always free."));

        assertThat(user.page(disputed).select("#model-request").text())
                .contains("One night is always free.", "Your files so far");
        assertThat(ratings(address)).isEqualTo(ratings(undisturbed));
        user.submit(address, WRONG);
        assertThat(ratings(address)).isEqualTo(ratings(undisturbed));
    }

    @Test
    void examplesAloneNeverSayAcceptedAndAnEditKeepsPastVerdicts() throws Exception {
        String address = user.send("/pasted-problems", Map.of("text", """
            Add <script>alert(1)</script> *a* and b.
            Input: a = 1, b = 2
            Output: 3
            Input: a = 2, b = 2
            Output: 4\
            """));
        String examples =
                user.page(address).expectFirst("#pasted-examples").wholeText() + "\nInput: a = 0, b = 0\nOutput: 0";
        HttpResponse<String> refused = user.api()
                .form(
                        address + "/examples",
                        Map.of("signature", "add(a: int, b: int) -> string", "examples", examples));
        assertThat(Jsoup.parse(refused.body()).select("#examples-about").text()).startsWith("Example 1: ");

        String editor = user.send(
                address + "/examples",
                Map.of("signature", "def add(self, a: int, b: int) -> int:", "examples", examples));
        assertThat(user.page(editor).text())
                .contains("Add <script>alert(1)</script> *a* and b.")
                .doesNotContain("Start a mock round");
        assertThat(user.page(editor).select("#problem-facts").text()).doesNotContain("Medium", "35 min");
        assertThat(user.page(editor).select(".example:not([hidden]) h3").eachText())
                .containsExactly("Example 3");
        JsonNode right = user.submit(address, "def add(a, b):\n    return a + b");
        assertThat(right.path("verdict").asText() + " " + right.path("testsBy").asText())
                .isEqualTo("AC candidate");
        assertThat(user.submit(address, "def add(a, b):\n    return a * b")
                        .path("verdict")
                        .asText())
                .isEqualTo("WA");

        CLOCK.pass(Duration.ofMinutes(1));
        user.send(
                address + "/examples",
                Map.of("signature", "add(words: string[]) -> string", "examples", "Input: [\"a\"]\nOutput: \"a\""));
        assertThat(user.result(right).select("#verdict-line").text())
                .startsWith("Passed your 3 examples")
                .doesNotContain("Accepted");
    }

    @Test
    void aMockRoundAnswersFromTheAssumptionsAndOutlivesTheQuestion() throws Exception {
        String address = ready();
        String round = user.send("/interview/" + Paster.slug(address), Map.of());
        assertThat(user.api().form(address + "/delete", Map.of()).statusCode()).isEqualTo(409);

        user.api().form(round + "/ask", Map.of("item", "0", "question", "0"));
        assertThat(user.page(round).text()).contains("consecutive nights", "Every price is at least 1.");
        CLOCK.pass(Duration.ofMinutes(6));
        user.send(round + "/end", Map.of());

        user.send(address + "/delete", Map.of());
        assertThat(user.lists(address)).isFalse();
        assertThat(user.page(round).text()).contains("Longest Affordable Stay");
        server.store().journal().erasures().erase(Erasable.Type.PROBLEM, Paster.slug(address), CLOCK.instant());
        assertThat(user.page(round).text()).contains("A question that you erased");
        user.page("/mocks");
        user.page("/progress");
    }

    @Test
    void itComesUpForReviewAndErasingLeavesNothing(@TempDir Path data) throws Exception {
        var clock = new MovedClock();
        clock.setLocal("2026-11-09T12:00");
        try (Server own =
                Server.start(TestContext.of(data, new PrintStream(OutputStream.nullOutputStream()), clock), 0)) {
            var owner = new Paster(new ApiClient(own));
            owner.send(
                    "/welcome",
                    Map.of(
                            "company",
                            "meta",
                            "stage",
                            "onsite",
                            "date",
                            "2027-01-20",
                            "level",
                            "mid",
                            "hours",
                            "2",
                            "language",
                            "python"));
            String address = owner.send("/pasted-problems", Map.of("text", "Count the zebrafinches."));
            String editor = owner.send(
                    address + "/examples",
                    Map.of("signature", "count(n: int) -> int", "examples", "Input: 1\nOutput: 1"));
            owner.submit(address, "def count(n):\n    return n");

            clock.pass(Duration.ofDays(30));
            assertThat(owner.page("/today").select("a").eachAttr("href")).anyMatch(link -> link.startsWith(editor));
            assertThat(owner.api().get("/export.json").body()).contains("zebrafinches");
            own.store().journal().erasures().erase(Erasable.Type.PROBLEM, Paster.slug(address), clock.instant());
            assertThat(owner.api().get("/export.json").body()).doesNotContain("zebrafinches");
            owner.page("/today");
            owner.page("/submissions");
        }
    }

    @Test
    void theTerminalPastesStartsAndJudges(@TempDir Path data) throws Exception {
        Path question = Files.writeString(data.resolve("question.txt"), QUESTION);
        assertThat(run(data, "paste", question.toString()).out())
                .contains("Setup has no language model", "--signature");

        try (var chat = new ChatServer()) {
            chat.behave(request -> ChatServer.saying(ScriptedReplies.to(request.text(), AUTHOR)));
            new LanguageModelSettings(data).use(new LlmEndpoint(URI.create(chat.address()), "tiny", ""));
            Ran asked = run(data, "paste", question.toString());
            assertThat(asked.exit()).isEqualTo(1);
            assertThat(asked.out()).contains("- Can a price be zero or negative? Every price is at least 1.");
            String slug = asked.out().replaceFirst("(?s).*--resume (\\S+) --yes\\s*", "$1");
            assertThat(run(data, "paste", "--resume", slug, "--yes").out()).contains("./onsite start " + slug);

            Path solution =
                    Files.writeString(Files.createDirectory(data.resolve(slug)).resolve("solution.py"), RIGHT);
            Ran judged = run(data, "submit", "--json", solution.toString());
            assertThat(judged.exit()).as(judged.err()).isZero();
            assertThat(judged.out()).contains("\"verdict\":\"AC\"", "\"testsBy\":\"model\"");
        }
    }
}
