package onsite.app.interview.mcp;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.modelcontextprotocol.client.McpSyncClient;
import io.modelcontextprotocol.spec.McpSchema;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import onsite.app.ApiClient;
import onsite.app.Patterns;
import onsite.app.RecordedCandidate.MovedClock;
import onsite.app.Server;
import onsite.app.ServerProcess;
import onsite.app.TestContent;
import onsite.app.TestContext;
import onsite.app.exercises.coding.pasting.ScriptedReplies;
import onsite.app.interview.feedback.ScriptedReader;
import onsite.app.interview.tutor.TutorFixture;
import onsite.app.platform.rounds.MockEventLog;
import onsite.app.platform.rounds.RoundState;
import onsite.app.platform.store.SessionId;
import onsite.app.platform.store.Store;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Document;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// `onsite mcp` in a process of its own, driven by the SDK's client as an assistant would drive it.
@Tag("slow")
@Timeout(300)
class McpTest {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final MovedClock CLOCK = new MovedClock();
    private static final String STORY = "Last May, prices in Zürich went stale. I gave each price a version.";

    @TempDir
    private static Path home;

    private static Server server;
    private static ApiClient api;
    private static McpSyncClient client;

    @BeforeAll
    static void start() {
        server = newServer();
        api = new ApiClient(server);
        client = McpApp.connect(home);
    }

    private static Server newServer() {
        return Server.start(TestContext.of(home, System.err, CLOCK), 0);
    }

    private static ProcessBuilder command() {
        return ServerProcess.command(home, List.of(), List.of(), "mcp");
    }

    @AfterAll
    static void stop() {
        client.closeGracefully();
        server.close();
    }

    private static String call(String tool, Map<String, Object> arguments) {
        return McpApp.result(client, tool, arguments, false);
    }

    private static String error(String tool, Map<String, Object> arguments) {
        return McpApp.result(client, tool, arguments, true);
    }

    private record Round(String id) {
        static Round of(String opening) {
            return new Round(Patterns.find("The round's id is (\\w+)", opening));
        }

        String say(String words) {
            return call("say", Map.of("round", id, "words", words));
        }

        String say(String words, String reply) {
            return call("say", Map.of("round", id, "words", words, "reply", reply));
        }

        String use(String tool) {
            return call("use_tool", Map.of("round", id, "name", tool));
        }

        String act(String action, Map<String, String> fields) {
            return call("act", Map.of("round", id, "action", action, "fields", fields));
        }

        String end() {
            return call("end_round", Map.of("round", id));
        }

        Map<String, Object> reading(String reply) {
            return Map.of("round", id, "reply", reply);
        }

        /// Ends the round, and returns the debrief.
        String read(ScriptedReader reader) {
            return call("submit_reading", reading(reader.reply(end())));
        }

        Document page() throws Exception {
            return Jsoup.parse(api.get("/interview/session/" + id).body());
        }
    }

    /// After the introduction.
    private static Round behavioral() {
        Round round = Round.of(call("start_round", Map.of("kind", "behavioral")));
        introduce(round);
        return round;
    }

    private static void introduce(Round round) {
        round.say("Sure. I'm a backend engineer at a bakery.", "Thanks.");
        assertThat(round.use("next_question")).contains("Interviewer: ");
    }

    @Test
    void askingForTheNextQuestionOnlyEndsAnIntroduction() throws Exception {
        Round round = Round.of(call("start_round", Map.of("kind", "behavioral")));
        round.say("I'm a backend engineer at a bakery.", "Thanks.");

        assertThat(round.act("next_question", Map.of())).contains("Interviewer: ");
        assertThat(round.page().select("#talk[data-item=0] #opening")).isNotEmpty();
        round.end();

        Round both = behavioral();
        assertThat(both.act("next_question", Map.of())).contains("question 1 of");
        both.end();
    }

    @Test
    void itListsItsToolsAndItsPrompt() {
        assertThat(client.listTools().tools())
                .extracting(McpSchema.Tool::name)
                .containsExactlyInAnyOrder(
                        "start_round",
                        "say",
                        "use_tool",
                        "act",
                        "run",
                        "end_round",
                        "submit_reading",
                        "get_result",
                        "paste_question",
                        "tutor");
        assertThat(client.listTools().tools()).allSatisfy(tool -> {
            assertThat(tool.annotations().destructiveHint()).isFalse();
            assertThat(JSON.valueToTree(tool.inputSchema()).path("properties").findValuesAsText("type"))
                    .as("some clients refuse an object without properties")
                    .doesNotContain("object");
        });
        assertThat(client.listPrompts().prompts())
                .extracting(McpSchema.Prompt::name)
                .containsExactly("interview");
        var request = McpSchema.GetPromptRequest.builder("interview")
                .arguments(Map.of("what", "an Amazon loop"))
                .build();
        assertThat(client.getPrompt(request).messages())
                .singleElement()
                .asString()
                .contains("an Amazon loop", "start_round");
    }

    @Test
    void aBehavioralRoundGetsItsGradeFromTheAppsFirstReply() throws Exception {
        Round round = behavioral();
        assertThat(round.say(STORY, "Where did you keep it?")).endsWith("Interviewer: Where did you keep it?");

        String request = round.end();
        assertThat(request).contains("submit_reading", "## The bar", STORY, "Where did you keep it?");
        assertThat(round.end()).isEqualTo(request);
        assertThat(round.page().select("#outcome").text()).isEqualTo("Not graded yet.");

        ScriptedReader reader = ScriptedReader.grading("yes")
                .saying("You said \"I gave each price a version\", and \"I fired the whole team\" [2].");
        String debrief = call("submit_reading", round.reading(reader.reply(request)));
        assertThat(debrief)
                .startsWith("Yes.\n")
                .contains("I gave each price a version", "/interview/session/" + round.id() + "#line-")
                .doesNotContain("fired", "End:");
        assertThat(round.end()).isEqualTo(debrief);
        assertThat(call(
                        "submit_reading",
                        round.reading(ScriptedReader.grading("strong yes").reply(request))))
                .isEqualTo(debrief);
        assertThat(round.page().select("#outcome").text()).isEqualTo("Yes.");
        assertThat(round.page().select("#author").text()).contains("an assistant app");
    }

    @Test
    void aReplyThatIsNoDebriefOfThisRoundIsRefusedAndCanBeRepeated() {
        Round other = behavioral();
        other.say("We moved our jobs to a queue.");
        String foreign = ScriptedReader.grading("yes").reply(other.end());
        Round round = behavioral();
        round.say(STORY);
        String whole = ScriptedReader.grading("no").reply(round.end());

        assertThat(error("submit_reading", round.reading(foreign))).contains("another round");
        assertThat(error("submit_reading", round.reading("{}"))).contains("Grade:", "end_round returns the request");
        assertThat(error("submit_reading", round.reading(whole.substring(0, 20))))
                .contains("cut off");
        assertThat(call("submit_reading", round.reading(whole))).startsWith("No.\n");
    }

    @Test
    void theAppGetsNoEarlierDebrief() {
        Round earlier = behavioral();
        earlier.say(STORY);
        earlier.read(ScriptedReader.grading("no").saying("Keep this between us."));
        CLOCK.pass(Duration.ofMinutes(1));
        Round round = behavioral();
        round.say(STORY);

        assertThat(round.end()).contains(STORY).doesNotContain("between us");
    }

    @Test
    void anIntroductionIsNotReadAsTheStory() {
        Round round = behavioral();
        round.say(STORY);

        assertThat(round.end()).contains(STORY).doesNotContain("at a bakery");
    }

    @Test
    void aRequestCanBeReadInPagesAndAnsweredAsText() {
        Round round = behavioral();
        round.say(STORY);
        String request = round.end();

        var paged = new StringBuilder();
        for (int page = 1; paged.length() < request.length(); page++) {
            String text = call("get_result", Map.of("page", page));
            assertThat(text).hasSizeLessThan(8_000);
            paged.append(text);
        }
        assertThat(paged).hasToString(request);
        assertThat(call(
                        "submit_reading",
                        Map.of(
                                "round",
                                round.id(),
                                "reply",
                                ScriptedReader.grading("yes").reply(request))))
                .startsWith("Yes.");
    }

    /// Writes the lines itself, because the SDK's client can't send in parallel either.
    @Test
    @Timeout(value = 300, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void nullMeansLeftOutAndParallelCallsAreAllAnswered() throws Exception {
        Round round = behavioral();
        Process process = command().start();
        try (var out = new PrintStream(process.getOutputStream(), true, StandardCharsets.UTF_8);
                var in = process.inputReader(StandardCharsets.UTF_8)) {
            out.print("""
                {"jsonrpc":"2.0","id":0,"method":"initialize","params":{"protocolVersion":"2025-11-25","capabilities":{},"clientInfo":{"name":"test","version":"1"}}}
                {"jsonrpc":"2.0","method":"notifications/initialized"}
                """);
            assertThat(in.readLine()).contains("serverInfo");
            out.print(line(1, "say", "{'round':'%s','words':'It was May.','reply':null}".formatted(round.id())));
            assertThat(in.readLine()).contains("Candidate: It was May.");
            out.print(line(2, "say", "{'round':'%s','words':null}".formatted(round.id())));
            assertThat(in.readLine()).contains("\"isError\":true", "words");

            for (int first = 100; first < 1300; first += 12) {
                List<Integer> sent = IntStream.range(first, first + 12).boxed().toList();
                out.print(sent.stream()
                        .map(id -> line(id, "end_round", "{'round':'none'}"))
                        .collect(Collectors.joining()));
                List<Integer> answered = new ArrayList<>();
                while (answered.size() < sent.size()) {
                    answered.add(JSON.readTree(in.readLine()).path("id").asInt());
                }
                assertThat(answered).hasSameElementsAs(sent);
            }
        } finally {
            process.destroyForcibly();
            round.end(); // an open round would turn the tutor off for the other tests
        }
    }

    /// @param arguments JSON with single quotes
    private static String line(int id, String tool, String arguments) {
        return "{'jsonrpc':'2.0','id':%d,'method':'tools/call','params':{'name':'%s','arguments':%s}}\n"
                .formatted(id, tool, arguments)
                .replace('\'', '"');
    }

    @Test
    void aFlatteringAssistantGetsNoGradeAndNoSecondTry() throws Exception {
        Round round = behavioral();
        round.say(STORY);
        String request = round.end();

        String debrief = call(
                "submit_reading",
                round.reading(ScriptedReader.grading("strong yes").flattering().reply(request)));

        assertThat(debrief).startsWith("Not graded yet.").contains("failed Onsite's check", "another way");
        assertThat(call(
                        "submit_reading",
                        round.reading(ScriptedReader.grading("yes").reply(request))))
                .isEqualTo(debrief);
        assertThat(round.page().select("#outcome").text()).isEqualTo("Not graded yet.");
        assertThat(round.page().select("#readers")).hasSize(1);
    }

    @Test
    void mistakesGetASentenceThatSaysWhatToDo() throws Exception {
        assertThat(error("end_round", Map.of("round", "0".repeat(26))))
                .contains("no round with this id", "start_round");
        assertThat(error("end_round", Map.of("round", "the last one"))).contains("isn't the id of a round");
        assertThat(error("start_round", Map.of("company", "Acme"))).contains("doesn't know this company");

        Round round = behavioral();
        assertThat(error("run", Map.of("round", round.id()))).contains("nothing to run");
        assertThat(error("act", Map.of("round", round.id(), "action", "go", "fields", "design")))
                .contains("as a JSON object");
        assertThat(error("start_round", Map.of("kind", "chess"))).contains("behavioral");
        assertThat(error("submit_reading", round.reading("{}"))).contains("Call end_round first");
        round.end();
        assertThat(error("say", Map.of("round", round.id(), "words", "One more thing.")))
                .contains("The round is over");
    }

    @Test
    void itSaysWhenOnsiteIsNotRunningAndGoesOnAfterARestart() {
        Round round = behavioral();
        server.close();
        try {
            assertThat(error("say", Map.of("round", round.id(), "words", STORY)))
                    .contains("Onsite isn't running", "./onsite");
        } finally {
            server = newServer();
            api = new ApiClient(server);
        }
        assertThat(round.say(STORY, "Why?")).endsWith("Interviewer: Why?");
        round.end();
    }

    @Test
    void itExitsWhenItsInputClosesAndPrintsNothingElse() throws Exception {
        Process process = command().start();
        try {
            process.getOutputStream().close();

            assertThat(process.waitFor(2, TimeUnit.MINUTES)).isTrue();
            assertThat(process.exitValue()).isZero();
            assertThat(process.getInputStream()).isEmpty();
        } finally {
            process.destroyForcibly();
        }
    }

    @Tag("long")
    @Test
    void aWholeAmazonLoopEndsInADecision() throws Exception {
        List<String> votes = new ArrayList<>();
        String opening = call("start_round", Map.of("company", "Amazon", "level", "senior", "seed", 7));
        assertThat(error("start_round", Map.of("after", Round.of(opening).id())))
                .isNotBlank();
        while (!opening.contains("That was the last round")) {
            Round round = Round.of(opening);
            int questions = Integer.parseInt(Patterns.find("question 1 of (\\d+)", opening));
            String screen = opening;

            for (int i = 0; i < questions; i++) {
                answer(round, i, screen);
                screen = round.act("next_question", Map.of());
            }
            if (opening.contains("- estimate:")) {
                assertThat(round.end()).contains("Web reads");
            }
            String debrief = round.read(ScriptedReader.grading("yes"));
            if (opening.contains("- estimate:")) {
                // The interview draws its load, and one machine handles the smallest ones.
                assertThat(debrief)
                        .as("perfect words don't pay for the design")
                        .doesNotContain("Peak load (assumed)")
                        .startsWith(debrief.contains("Peak load: Overloaded") ? "No." : "Yes.");
            }
            assertThat(debrief.contains("after = " + round.id())).isEqualTo(votes.size() < 5);
            votes.add(round.end().lines().findFirst().orElseThrow());
            opening = call("start_round", Map.of("after", round.id()));
        }

        String design = votes.remove(3).equals("No.") ? "Round 4.* voted no" : "Graded by an assistant app";
        assertThat(votes).hasSize(5).containsOnly("Yes.");
        String loop = api.get(Patterns.find(
                        "href=\"(/mocks/\\w{26})", api.get("/mocks").body()))
                .body();
        assertThat(loop).containsPattern(design).doesNotContain("Nobody has read");
    }

    private static void answer(Round round, int item, String screen) throws Exception {
        if (screen.contains("- test:")) {
            code(round, item, screen);
        } else if (screen.contains("- estimate:")) {
            design(round);
        } else {
            if (screen.contains("Interviewer: Hi, thanks for coming.")) {
                introduce(round);
            }
            assertThat(round.say(STORY, "Why?")).endsWith("Interviewer: Why?");
        }
    }

    private static void code(Round round, int item, String screen) throws Exception {
        Path problem;
        try (Store store = Store.open(home.resolve("onsite.db"))) {
            RoundState state = RoundState.of(new MockEventLog(store.journal())
                            .of(SessionId.of(round.id()).orElseThrow()))
                    .orElseThrow();
            problem = TestContent.FEW.resolve(
                    "problems/" + state.items().get(item).exercise().slug().text());
        }
        round.say("How big can it get?", "Assume that it fits in memory.");
        boolean isCache = problem.endsWith("lru-cache");
        String time = isCache ? "1" : "n";
        String plan = isCache ? "I keep a hash map and a linked list." : "I go through the input once.";
        round.say(plan);
        String input =
                isCache ? "LRUCache(1)\nput(1, 2)\nget(1)" : Patterns.find("(?s)```example\n(.*?)\nanswer = ", screen);
        round.act("test", Map.of("input", input, "expected", isCache ? "2" : Patterns.find("\nanswer = (.*)", screen)));
        String source = Files.readString(problem.resolve("submissions/accepted/solution.py"));

        String verdict =
                call("run", Map.of("round", round.id(), "language", "python", "source", source, "submit", true));
        while (verdict.contains("still working")) {
            verdict = call("get_result", Map.of("call", Integer.parseInt(Patterns.find("call = (\\d+)", verdict))));
        }
        assertThat(verdict).contains("passes all the tests").doesNotContain("cpuMicros", "measured");
        round.say("That's O(" + time + ") time and O(n) space.");
    }

    /// A URL shortener without a cache, which costs the round its yes at most loads.
    private static void design(Round round) {
        String links = Patterns.find("- (.*) new links a day", round.act("go", Map.of("step", "estimate")));
        round.act("estimate", Map.of("id", "requests", "text", links + " * 101 / 86400 * 2"));
        round.act("estimate", Map.of("id", "codes", "text", links + " * 365 * 5"));
        CLOCK.pass(Duration.ofMinutes(20)); // or a design that fails a high load would end too early for a vote
        round.act("note", Map.of("api", "POST /links returns a code.", "data", "One table, keyed by code."));
        call("run", Map.of("round", round.id(), "source", """
            components:
              web: {kind: service, machines: 1, calls: [links]}
              links: {kind: database, machines: 2}
            """, "submit", true));
        round.act("confirm", Map.of());
        round.act("go", Map.of("step", "deep-dive")); // with a high load, the interviewer objects once
        assertThat(round.act("predict", Map.of("errors", "0", "latency", "25"))).contains("The simulation: ");
        for (int dive = 0; dive < 4; dive++) {
            round.say("The other machine takes over.");
            round.act("next_dive", Map.of());
        }
    }

    @Tag("long")
    @Test
    void theTutorGetsTheEvidenceButNoSecretsAndItsInputIsRun() throws Exception {
        String source = "class Solution:\n    def single_number(self, nums):\n        return nums[0]\n";
        api.post("/api/v1/submissions", ApiClient.body("single-number", "python", source));
        var arguments = new HashMap<String, Object>(
                Map.of("exercise", server.address() + "/problems/single-number#tutor", "words", "Why?"));
        assertThat(call("tutor", arguments))
                .contains("return nums[0]", "your code gives")
                .doesNotContainIgnoringCase("repair", "xor");

        arguments.put("turn", TutorFixture.nudge().put("input", "nums = [4]").toString());
        assertThat(error("tutor", arguments)).contains("gets right");
        arguments.put(
                "turn", TutorFixture.blaming(3).put("input", "nums = [4, 4, 9]").toString());
        assertThat(call("tutor", arguments))
                .containsSubsequence("Checked by Onsite", "gives `4`", "not checked", "See line 3", "counts as a hint");

        assertThat(call("tutor", Map.of("exercise", "lesson:retries", "words", "Why?")))
                .contains("jitter");
        assertThat(error("tutor", Map.of("exercise", "no such thing", "words", "Why?")))
                .contains("no exercise");
    }

    @Test
    void anAppsYesForCodeThatWasNeverAcceptedIsCapped() {
        String opening = call("start_round", Map.of("kind", "coding"));
        Round round = Round.of(opening);
        String plan = "I'd sort the values, and compare each with the next. That's O(n log n) time.";
        round.say(plan);
        CLOCK.pass(Duration.ofMinutes(30));

        assertThat(opening).contains("Prepared facts", "- run_draft:", "- give_hint:");
        assertThat(round.end()).contains(plan);
        assertThat(round.read(ScriptedReader.grading("strong yes")))
                .startsWith("No.\n")
                .contains("The measurements allow no higher grade.");
    }

    @Test
    void anAppThatAlsoAsksForTheNextQuestionMovesOnOnce() {
        Round round = Round.of(call("start_round", Map.of("company", "meta", "seed", 7)));

        round.say("Let's move on to the next problem.");
        assertThat(round.use("next_question")).contains("question 2 of");
        assertThat(round.act("next_question", Map.of())).contains("question 2 of");
    }

    @Test
    void anAppsModelTurnsAPastedQuestionIntoAnExercise() throws Exception {
        String request = call("paste_question", Map.of("question", ScriptedReplies.QUESTION));
        String id = request.replaceFirst("(?s).*?id is ([\\w-]+).*", "$1");
        assertThat(request).contains("How many nights in a row");

        assertThat(call("paste_question", Map.of("id", id, "reply", ScriptedReplies.AUTHOR)))
                .contains("Every price is at least 1.");
        assertThat(call("paste_question", Map.of("id", id, "answer", "confirm")))
                .contains("BruteForce.java");
        assertThat(call("paste_question", Map.of("id", id, "reply", ScriptedReplies.SOLVER)))
                .contains("/problems/" + id);

        assertThat(api.post("/api/v1/submissions", ApiClient.body(id, "python", ScriptedReplies.RIGHT))
                        .body())
                .contains("\"AC\"", "model-in-one-conversation");
    }
}
