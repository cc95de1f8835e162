package onsite.app.interview.room;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.regex.Pattern;
import onsite.app.ApiClient;
import onsite.app.Server;
import onsite.app.TestContent;
import onsite.app.TestContext;
import org.jsoup.Jsoup;
import org.jsoup.select.Elements;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Coding rounds with the real judge: what the interviewer says, and what the debrief counts.
@Tag("slow")
@Timeout(240)
class CodingRoundTest {
    private static final String RIGHT = """
            class Solution:
                def two_sum(self, nums, target):
                    seen = {}
                    for i, n in enumerate(nums):
                        if target - n in seen:
                            return [seen[target - n], i]
                        seen[n] = i
            """;
    private static final String WRONG =
            "class Solution:\n    def two_sum(self, nums, target):\n        return [0, 0]\n";

    @TempDir
    private static Path home;

    private static Server server;
    private static ApiClient api;

    @BeforeAll
    static void start() {
        server = Server.start(TestContext.of(home, System.err), 0);
        api = new ApiClient(server.address());
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    private static String began(HttpResponse<String> answer) {
        assertThat(answer.statusCode()).as(answer.body()).isEqualTo(303);
        return answer.headers().firstValue("Location").orElseThrow().replace(server.address(), "");
    }

    private static String round() throws Exception {
        return began(api.form("/interview/two-sum", Map.of()));
    }

    private static String page(String round) throws Exception {
        return api.get(round).body().replace("&#39;", "'");
    }

    private static Elements select(String address, String selector) throws Exception {
        return Jsoup.parse(api.get(address).body()).select(selector);
    }

    /// What the interviewer said last.
    private static String latest(String round) throws Exception {
        return select(round, ".latest > .prose").getFirst().text();
    }

    private static void explain(String round, String text, String time) throws Exception {
        began(api.form(round + "/approach", Map.of("item", "0", "text", text, "time", time, "space", "n")));
    }

    private static void say(String round, String text) throws Exception {
        began(api.form(round + "/ask", Map.of("item", "0", "text", text)));
    }

    private static String press(String round, String action) throws Exception {
        return new RoundClient(api, round).press(action);
    }

    private static void test(String round, String input, String expected) throws Exception {
        began(api.form(round + "/test", Map.of("item", "0", "input", input, "expected", expected)));
    }

    private static void send(String round, String what, String source) throws Exception {
        var body = new ObjectMapper().createObjectNode().put("item", 0).put("language", "python");
        var answer = api.post(round + "/" + what, body.put("source", source).toString());
        String id = ApiClient.json(answer).get("id").textValue();
        try (var events = api.lines("/api/v1/submissions/" + id + "/events").body()) {
            assertThat(events.toList()).isNotEmpty(); // the last one comes with the verdict
        }
    }

    private static String debrief(String round) throws Exception {
        began(api.form(round + "/end", Map.of()));
        return page(round);
    }

    private static void type(String round, String source) throws Exception {
        var body = new ObjectMapper()
                .createObjectNode()
                .put("item", 0)
                .put("language", "python")
                .put("source", source);
        assertThat(api.put(round + "/code", body.toString()).statusCode()).isBetween(200, 204);
    }

    @Test
    void aCheckOverABugGetsAFailingInputAndOnlyTheFirstIsFree() throws Exception {
        String round = round();
        explain(round, "One pass, with a map from value to index.", "n");
        type(round, WRONG);
        assertThat(press(round, "check")).contains("Walk me through your code with nums");
        assertThat(select(round, ".latest code").text()).startsWith("nums");
        assertThat(press(round, "check")).as("the same case, for free").contains("Walk me through");
        type(round, WRONG.replace("[0, 0]", "[0, 1]"));
        assertThat(press(round, "check")).contains("Walk me through");
        type(round, RIGHT);
        assertThat(press(round, "check"))
                .contains("That passes my tests.", "submit")
                .doesNotContain("complexity");
        test(round, "nums = [4, 9, 1], target = 10", "[1, 2]");
        send(round, "submit", RIGHT);

        assertThat(debrief(round))
                .contains("with one hint.", "the interviewer showed you an input that your code failed on.")
                .containsSubsequence(
                        "The help you got",
                        "A case that your code failed",
                        "Walk me through",
                        "A case that your code failed, counted as a hint");
    }

    @Test
    void anAnswerGetsPreparedProbesAndUnsentTextCounts() throws Exception {
        String round = began(api.form("/mocks/single", Map.of("type", "behavioral")));
        began(api.form(round + "/probe", Map.of("item", "0"))); // skips the introduction
        began(api.form(round + "/answer", Map.of("item", "0", "text", "We shipped it late.", "notes", "yes")));
        String followUp = press(round, "probe");
        assertThat(followUp).endsWith("?");
        assertThat(page(round)).containsOnlyOnce("We shipped it late.");
        assertThat(api.form(round + "/answer", Map.of("item", "0", "text", " ")).statusCode())
                .isEqualTo(422);
        began(api.form(round + "/notes", Map.of("item", "0", "text", "I told the customer.")));
        assertThat(select(round, "textarea#notes").val()).endsWith("I told the customer.");

        began(api.form(round + "/end", Map.of()));

        assertThat(select(round, ".round-lines").text())
                .containsSubsequence("We shipped it late.", followUp, "I told the customer.");
    }

    @Test
    void theInterviewerSaysWhenItHasNoMoreQuestions() throws Exception {
        String round = began(api.form("/mocks/single", Map.of("type", "behavioral")));
        began(api.form(round + "/probe", Map.of("item", "0"))); // skips the introduction
        for (int i = 0; i < 7; i++) {
            press(round, "probe");
        }

        assertThat(page(round)).containsOnlyOnce("That's all from me");
    }

    @Test
    void nonsenseIsANoWhateverAFriendThinks() throws Exception {
        String round = round();
        explain(round, "asdf", "n");
        test(round, "nums = [4, 9, 1], target = 10", "[0, 1]");
        send(round, "run", WRONG);
        assertThat(latest(round)).contains("You expected [0, 1] for your test. Are you sure?");
        test(round, "nums = [4, 9, 1], target = 10", "[1, 2]"); // as the run showed
        send(round, "submit", WRONG);
        assertThat(latest(round)).contains("Your submission isn't right yet.");

        assertThat(debrief(round)).contains("Your code wasn't accepted.", "counts as a no, for the code alone");
        assertThat(select(round, "[aria-label=Yours]")).isNotEmpty();

        String form = round.replace("/interview/session/", "/read/round/") + "/friend";
        began(api.form(
                form,
                Map.of(
                        "grade",
                        "strong-yes",
                        "version",
                        select(form, "[name=version]").val())));
        assertThat(select(round, "#outcome").text()).isEqualTo("No.");
        assertThat(select(round, "#capped").text()).contains("None of your submissions was accepted.");
    }

    @Test
    void aSoundInterviewIsAYesAndTheNextRoundOpensInItsLanguage() throws Exception {
        String round = round();
        api.form(round + "/ask", Map.of("item", "0", "text", "Is the array sorted?"));
        explain(round, "One pass, with a map from value to index.", "n");
        test(round, "nums = [4, 9, 1], target = 10", "2, 1");
        send(round, "run", RIGHT);
        send(round, "submit", RIGHT);
        while (!press(round, "probe").contains("That's all from me")) {
            say(round, "It's one pass, so O(n) time. With sorted input, I'd use two pointers.");
        }

        assertThat(debrief(round)).contains("with no hints.", "counts as a yes, for the code alone", "Up next");
        assertThat(page("/mocks")).contains("Yes, for the code alone");
        assertThat(select(round(), "[name=language][checked]").val()).isEqualTo("python");
    }

    @Test
    void aClassHasATimePerCall() throws Exception {
        String round = began(api.form("/interview/lru-cache", Map.of()));
        explain(round, "A hash map and a doubly linked list.", "log n");

        assertThat(debrief(round)).contains("That takes O(1) per call");
    }

    @Test
    void aBoundWithTwoVariablesIsQuotedAndTaught() throws Exception {
        String round = began(api.form("/interview/top-k-frequent", Map.of()));
        String solution =
                Files.readString(TestContent.ALL.resolve("problems/top-k-frequent/submissions/accepted/solution.py"));

        say(round, "I'd count the words, and keep a heap of size k. That's O(N log K) time and O(D) space.");
        test(round, "words = [\"a\", \"b\", \"a\"], k = 1", "[\"a\"]");
        send(round, "submit", solution);

        assertThat(debrief(round))
                .contains("That takes O(n + d log k) time and O(d) space, where n is")
                .contains("O(N log K) time and O(D) space")
                .doesNotContain("O(n log n)");
    }

    @Test
    void anotherTryGetsAnotherProblemAndTheLoopSaysSo() throws Exception {
        String loop = began(api.form("/mocks", Map.of("company", "google", "level", "senior", "seed", "7")));
        String first = began(api.form(loop + "/rounds/1", Map.of()));
        String problem = select(first, "#coding").attr("data-slug");
        assertThat(problem).matches("[a-z0-9-]+");
        assertThat(debrief(first)).contains("This round gets no grade.");
        assertThat(page(loop)).contains("Doesn't count");

        String second = began(api.form(loop + "/rounds/1", Map.of("again", "yes")));

        assertThat(select(second, "#coding").attr("data-slug")).isNotEmpty().isNotEqualTo(problem);
        assertThat(page(loop)).contains("Second try. Last time:");
    }

    @Test
    void codeDoesNotDecideARoundThatIsMostlyStories() throws Exception {
        String loop = began(api.form("/mocks", Map.of("company", "amazon", "level", "senior", "seed", "7")));
        assertThat(page(loop)).contains("have each round graded");

        for (int number = 1; number < 5; number++) {
            api.form(loop + "/rounds/" + number, Map.of());
            var links = Pattern.compile("/interview/session/\\w+")
                    .matcher(page(loop))
                    .results();
            began(api.form(links.toList().getLast().group() + "/end", Map.of()));
        }
        String round = began(api.form(loop + "/rounds/5", Map.of()));
        api.form(round + "/notes", Map.of("item", "0", "text", "We shipped it late. ".repeat(5)));

        assertThat(debrief(round)).contains("This round gets no grade.");

        String friend = round.replace("/interview/session/", "/read/round/") + "/friend";
        began(api.form(
                friend,
                Map.of(
                        "grade",
                        "yes",
                        "version",
                        select(friend, "[name=version]").val())));
        assertThat(debrief(round)).contains("This round gets no grade.");
        assertThat(page(loop)).contains("Try again: round 5");
    }

    @Test
    void aSecondQuestionIsAnnouncedAndOfferedBeforeTheRoundEnds() throws Exception {
        Map<String, String> meta = Map.of("company", "meta", "level", "senior", "seed", "7");
        String round = began(api.form(began(api.form("/mocks", meta)) + "/rounds/1", Map.of()));

        assertThat(page(round)).contains("questions for you today", "Question 1 of", "Go to the next question");
    }

    @Test
    void aPausedRoundHidesItsQuestion() throws Exception {
        String round = round();
        assertThat(select(round, "#problem")).isNotEmpty();

        api.form(round + "/pause", Map.of());

        assertThat(page(round)).contains("Resume");
        assertThat(select(round, "#problem")).isEmpty();
    }

    @Test
    void leavingAfterTheVerdictLeavesTheFollowUpsUnanswered() throws Exception {
        String round = round();
        explain(round, "One pass, with a map from value to index.", "n");
        test(round, "nums = [4, 9, 1], target = 10", "[1, 2]");
        send(round, "submit", RIGHT);

        String question = press(round, "probe");

        assertThat(page(round)).contains("that question stays unanswered");
        debrief(round);
        assertThat(select(round, ".round-lines > li").getLast().text()).contains("Interviewer", question);
    }
}
