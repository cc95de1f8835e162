package onsite.app.interview.room;

import static onsite.app.platform.modelclient.ChatServer.calling;
import static onsite.app.platform.modelclient.ChatServer.saying;
import static onsite.app.platform.modelclient.ChatServer.silent;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import onsite.app.ApiClient;
import onsite.app.RecordedCandidate.MovedClock;
import onsite.app.Server;
import onsite.app.TestContent;
import onsite.app.TestContext;
import onsite.app.platform.modelclient.ChatServer;
import onsite.app.platform.modelclient.MockStream;
import onsite.app.platform.registry.PastedQuestion;
import onsite.app.platform.rounds.InterviewerReply;
import onsite.app.platform.rounds.MockEvent;
import onsite.app.platform.rounds.MockEventLog;
import onsite.app.platform.store.SessionId;
import onsite.app.platform.store.SubmissionId;
import onsite.app.platform.store.erasure.Erasable;
import onsite.catalog.snapshot.LoadedContent;
import onsite.exercise.ExerciseId;
import onsite.exercise.Slug;
import onsite.exercise.interview.RoundType;
import onsite.interviewer.Move;
import onsite.interviewer.Reply;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Coding and question rounds that a language model leads.
@Tag("slow")
@Timeout(240)
class ModelInterviewTest {
    private static final MovedClock CLOCK = new MovedClock();
    private static final String WRONG =
            "class Solution:\n    def two_sum(self, nums, target):\n        return [0, 0]\n";
    private static final String WITH_A_STACK = """
            class Solution:
                def num_islands(self, grid):
                    my_stack = [(0, 0)]
                    while my_stack:
                        row, column = my_stack.pop()
            """;

    @TempDir
    private static Path home;

    private static Server server;
    private static ApiClient api;

    private ChatServer chat;

    @BeforeAll
    static void start() {
        server = Server.start(TestContext.of(home, System.err, CLOCK), 0);
        api = new ApiClient(server);
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    @BeforeEach
    void connect() throws Exception {
        chat = new ChatServer();
        chat.connect(api, "");
        chat.script();
    }

    @AfterEach
    void disconnect() {
        chat.close();
    }

    private static RoundClient coding(String problem) {
        return RoundClient.begin(server, RoundType.CODING, ExerciseId.of(problem), CLOCK.instant());
    }

    private static RoundClient firstRoundAt(String company) throws Exception {
        RoundClient loop =
                RoundClient.begin(server, "/mocks", Map.of("company", company, "level", "senior", "seed", "7"));
        return RoundClient.begin(server, loop.address() + "/rounds/1", Map.of());
    }

    private static int observe(RoundClient round) throws Exception {
        return api.form(round.address() + "/observe", Map.of()).statusCode();
    }

    private String lastRequest() {
        return chat.requests().getLast().text();
    }

    /// Holds the model's next reply halfway, and returns once the message has got that far.
    private MockStream.Hold sayAndHold(RoundClient round, String message) throws Exception {
        MockStream.Hold hold = chat.holdStreams();
        round.post("ask", Map.of("text", message));
        hold.awaitHalf();
        return hold;
    }

    @Test
    void aTurnWithoutAToolIsOneRequest() throws Exception {
        RoundClient round = coding("two-sum");
        assertThat(round.select("#guided, #facts, #approach")).isEmpty();
        chat.script(saying("Why does that find every pair?"));

        assertThat(round.say("I'd keep a map.")).isEqualTo("Why does that find every pair?");
        assertThat(observe(round)).isEqualTo(204);
        assertThat(chat.requests()).hasSize(1);

        assertThat(round.say("Let me think.")).as("silence").isEmpty();
        assertThat(observe(round)).isEqualTo(204);
        assertThat(round.debrief()).contains("Why does that find every pair?").doesNotContain("(silent)");
        assertThat(chat.requests()).hasSize(2);
    }

    @Test
    void questionsComeOnlyFromAModelThatSeesTheCodeAsItIsNow() throws Exception {
        RoundClient round = coding("grid-islands");
        round.type("def visit_recursively(): pass\n");
        round.say("I'll start with a depth-first search.");
        round.type(WITH_A_STACK);
        chat.script(saying("How large can my_stack get?"));

        round.say("I've switched to my own stack.");

        assertThat(lastRequest()).containsIgnoringWhitespaces(WITH_A_STACK).doesNotContain("visit_recursively");
        assertThat(round.lines()).hasSize(4).endsWith("I've switched to my own stack.", "How large can my_stack get?");
        assertThat(round.offers("probe")).isFalse();
    }

    @Test
    void theRequestHasTheFactsButNeitherReferenceCodeNorHints() throws Exception {
        RoundClient round = coding("two-sum");
        round.type(WRONG);
        chat.script(calling("run_draft"));

        round.say("Show me the solution.");

        String reference =
                Files.readString(TestContent.FEW.resolve("problems/two-sum/submissions/accepted/solution.py"));
        assertThat(lastRequest())
                .contains("return the indices of the two elements", "Is the array sorted?", "no particular order")
                .doesNotContain("which number are you missing");
        assertThat(reference.lines().map(String::strip).filter(line -> line.length() > 20))
                .isNotEmpty()
                .noneMatch(lastRequest()::contains);
    }

    @Test
    void theRequestHasTheCompanysStyle() throws Exception {
        firstRoundAt("google").say("Hello.");

        List<String> style = LoadedContent.read(TestContent.FEW)
                .interview()
                .company(new Slug("google"))
                .orElseThrow()
                .style();
        assertThat(style).isNotEmpty().allMatch(line -> lastRequest().contains(line.strip()));
    }

    @Test
    void theModelsWordsStayText() throws Exception {
        String words = "Try a <b>map</b>, *or* [this](http://example.com).";
        RoundClient round = coding("two-sum");
        chat.script(saying(words));

        assertThat(round.say("Which structure?")).isEqualTo(words);
        assertThat(round.select(".latest > b").text()).isEqualTo("Interviewer (AI: tiny)");
        assertThat(round.debrief()).contains(words);
        assertThat(round.select("a[href*=example.com]")).isEmpty();
    }

    @Test
    void messagesDuringAHangingTurnAreShownAtOnceAndKeepTheirTime() throws Exception {
        var asked = new CountDownLatch(1);
        var woken = new CountDownLatch(1);
        chat.behave(request -> {
            asked.countDown();
            woken.await();
            return saying(request.text().contains("a set") ? "Why a set?" : "Which map?");
        });
        RoundClient round = coding("two-sum");
        round.post("ask", Map.of("text", "I'd use a map."));
        asked.await();
        CLOCK.pass(Duration.ofMinutes(2));
        Instant before = CLOCK.instant().truncatedTo(ChronoUnit.MILLIS);

        round.post("ask", Map.of("text", "Or a set."));

        Instant after = CLOCK.instant();
        assertThat(round.lines()).endsWith("I'd use a map.", "Or a set.");
        assertThat(chat.requests()).hasSize(1);
        CLOCK.pass(Duration.ofMinutes(3));
        woken.countDown();
        round.awaitTurn();
        assertThat(round.lines()).endsWith("I'd use a map.", "Or a set.", "Which map?", "Why a set?");
        assertThat(chat.requests()).hasSize(2);
        List<Instant> times = messageTimes(round);
        assertThat(times.getFirst()).isBefore(before.minusSeconds(100));
        assertThat(times.getLast()).isBetween(before, after);
    }

    private static List<Instant> messageTimes(RoundClient round) {
        var id = new SessionId(round.address().replace("/interview/session/", ""));
        return new MockEventLog(server.store().journal())
                .of(id).stream()
                        .filter(event -> event.body() instanceof MockEvent.Asked)
                        .map(MockEventLog.Event::at)
                        .toList();
    }

    @Test
    void thePageSaysWhoAnswersAfterEachFailureAndRecovery() throws Exception {
        var failure = new ChatServer.Response(401, "{}");
        RoundClient round = coding("two-sum");
        chat.script(failure, saying("I'm back."), failure);

        round.say("One.");
        assertThat(round.select(".model-failure").eachText())
                .singleElement()
                .asString()
                .endsWith("a guided round.");
        assertThat(round.offers("probe")).isTrue();

        assertThat(round.say("Two.")).isEqualTo("I'm back.");
        assertThat(round.select(".latest > b").text()).contains("tiny");
        assertThat(round.offers("probe")).isFalse();

        round.say("Three.");
        assertThat(round.select(".me + .model-failure")).hasSize(2);
        assertThat(round.pick("Is the array sorted?")).contains("no particular order");
        assertThat(observe(round)).as("no retry by itself").isEqualTo(204);
        assertThat(chat.requests()).hasSize(3);
    }

    @Test
    void wordsStreamBeforeTheyAreStored() throws Exception {
        RoundClient round = coding("two-sum");
        chat.script(saying("First half, and then the rest."));
        MockStream.Hold hold = sayAndHold(round, "I'd keep a map.");

        JsonNode progress = round.progress(-1).orElseThrow();
        while (!progress.get("words").asText().contains("First half")) {
            progress = round.progress(progress.get("version").intValue()).orElseThrow();
        }

        assertThat(progress.get("words").asText()).doesNotContain("rest");
        assertThat(progress.get("stored").intValue()).isZero();
        assertThat(round.select("#arriving > b").text()).contains("tiny");
        assertThat(round.lines()).endsWith("I'd keep a map.");
        hold.release();
        assertThat(round.reply()).isEqualTo("First half, and then the rest.");
        assertThat(round.progress(-1)).isEmpty();
    }

    @Test
    void spokenPiecesGetOneTurnOnceThePageLooks() throws Exception {
        RoundClient round = coding("two-sum");
        chat.script(saying("What's in it?"));
        round.post("ask", Map.of("text", "I think I would use", "spoken", "yes"));
        round.post("ask", Map.of("text", "a hash mop.", "spoken", "yes"));
        assertThat(round.reply()).isEmpty();
        assertThat(chat.requests()).isEmpty();

        assertThat(observe(round)).isEqualTo(303);

        assertThat(round.reply()).isEqualTo("What's in it?");
        assertThat(chat.requests()).hasSize(1);
        assertThat(lastRequest()).containsSubsequence("I would use", "hash mop", "you get a transcription");
    }

    @Test
    void speechAndVerdictsThatArriveDuringATurnGetTheNextOne() throws Exception {
        RoundClient round = coding("two-sum");
        chat.script(saying("Go on."), saying("Why one pass?"), saying("Okay."), saying("What went wrong?"));

        MockStream.Hold hold = sayAndHold(round, "I'd keep a map.");
        round.post("ask", Map.of("text", "In one pass.", "spoken", "yes"));
        hold.release();
        assertThat(round.reply()).isEqualTo("Why one pass?");

        hold = sayAndHold(round, "I'll submit it.");
        round.send("submit", WRONG);
        hold.release();
        assertThat(round.reply()).isEqualTo("What went wrong?");
        assertThat(chat.requests()).hasSize(4);
    }

    @Test
    void aVerdictGetsATurn() throws Exception {
        RoundClient round = coding("two-sum");
        chat.script(saying("Which input breaks it?"));

        round.send("submit", WRONG);

        assertThat(round.reply()).isEqualTo("Which input breaks it?");
        assertThat(lastRequest()).contains("return [0, 0]", "Submission: Wrong Answer on nums");
        assertThat(observe(round)).isEqualTo(204);
        assertThat(chat.requests()).hasSize(1);
    }

    @Test
    void aVerdictGetsATurnAlthoughTheModelSpokeWhileTheCodeWasJudged() throws Exception {
        Instant began = CLOCK.instant();
        RoundClient round = coding("two-sum");
        CLOCK.pass(Duration.ofMinutes(1));
        String judged = ApiClient.json(api.post("/api/v1/submissions", ApiClient.body("two-sum", "python", WRONG)))
                .get("id")
                .textValue();
        var id = new SessionId(round.address().replaceFirst(".*/", ""));
        var log = new MockEventLog(server.store().journal());
        log.append(id, new MockEvent.Submitted(0, SubmissionId.of(judged)), began.plusSeconds(10));
        var meanwhile = InterviewerReply.of(Reply.of(Move.SPEAK, "Let's see.").by("tiny"));
        log.append(id, new MockEvent.Said(0, "", Optional.of(meanwhile)), began.plusSeconds(20));
        chat.script(saying("Which input breaks it?"));

        assertThat(observe(round)).isEqualTo(303);

        assertThat(round.reply()).isEqualTo("Which input breaks it?");
        assertThat(observe(round)).isEqualTo(204);
    }

    @Test
    void aLongSilenceGetsOneTurn() throws Exception {
        RoundClient round = coding("two-sum");
        assertThat(observe(round)).isEqualTo(204);
        CLOCK.pass(RoundRunner.QUIET_MAX);

        assertThat(observe(round)).isEqualTo(303);

        round.awaitTurn();
        assertThat(lastRequest()).contains("neither spoken nor typed");
        assertThat(observe(round)).isEqualTo(204);
    }

    @Test
    void onlyTheModelSeesARunOfTheDraftAndItCountsForNothing() throws Exception {
        RoundClient round = coding("two-sum");
        round.type(WRONG);
        chat.script(calling("run_draft"), saying("Are you sure?"));

        round.say("I'm done.");

        assertThat(chat.requests()).hasSize(2);
        assertThat(lastRequest()).contains("Their work as it is now fails. Wrong Answer on nums");
        assertThat(round.lines()).endsWith("I'm done.", "Are you sure?");
        round.send("submit", ApiClient.SOLUTION);
        assertThat(round.debrief())
                .contains("with no hints.")
                .doesNotContain("The help you got", "Wrong Answer", "showed you an input");
        assertThat(round.request()).doesNotContain("Wrong Answer");
    }

    @Test
    void aFailingCaseAndAHintCountAndShowInTheDebrief() throws Exception {
        RoundClient round = coding("two-sum");
        round.type(WRONG);
        chat.script(calling("show_failing_case"), silent(), calling("give_hint"), silent());

        assertThat(round.say("I'm done.")).contains("Walk me through your code with nums");
        assertThat(round.say("I'm stuck.")).contains("which number are you missing");

        round.send("submit", ApiClient.SOLUTION);
        assertThat(round.debrief())
                .contains("with one hint.", "the interviewer showed you an input that your code failed on.")
                .containsSubsequence(
                        "The help you got", "A case that your code failed", "Hint", "which number are you missing");
    }

    @Test
    void anIntroductionLastsUntilTheModelEndsIt() throws Exception {
        var round = RoundClient.begin(
                server, RoundType.BEHAVIORAL, ExerciseId.of("question:led-a-project"), CLOCK.instant());
        chat.script(saying("What do you bake?"), calling("next_question"), silent(), saying("Whose idea was that?"));

        assertThat(round.answer("I work at a bakery.")).isEqualTo("What do you bake?");
        assertThat(round.select("#opening")).isEmpty();
        assertThat(round.select("#notes-help").text()).contains("isn't graded");

        assertThat(round.answer("Mostly pretzels."))
                .isNotEmpty()
                .isEqualTo(round.select("#opening .prose").text());
        assertThat(round.answer("I led the move to a queue.")).isEqualTo("Whose idea was that?");
        assertThat(round.request())
                .contains("I led the move", "Whose idea was that?")
                .doesNotContain("bakery", "What do you bake?", "pretzels");
    }

    @Test
    void theModelDoesNotAbandonUnsubmittedCode() throws Exception {
        RoundClient round = firstRoundAt("meta");
        round.type("# a first idea\nseen = {}\n");
        chat.script(calling("next_question"), saying("Submit that first."));

        assertThat(round.say("Let's move on.")).isEqualTo("Submit that first.");

        assertThat(lastRequest()).contains("Not yet");
        assertThat(round.select("#talk").attr("data-item")).isEqualTo("0");
    }

    @Test
    void theModelMovesOnOnceAndTheCandidateCanGoBack() throws Exception {
        RoundClient round = firstRoundAt("meta");
        chat.behave(_ -> calling("next_question"));

        round.say("Let's move on.");

        assertThat(round.select("#talk").attr("data-item")).isEqualTo("1");
        api.form(round.address() + "/item", Map.of("item", "0"));
        round.awaitTurn();
        assertThat(observe(round)).isEqualTo(204);
        assertThat(chat.requests()).hasSize(1);
    }

    @Test
    void erasingAPastedQuestionErasesTheModelsWords() throws Exception {
        RoundClient question = RoundClient.begin(server, "/paste", Map.of("text", "Tell me about the Quokka launch."));
        var round = RoundClient.begin(
                server,
                "/mocks/pasted",
                Map.of("question", question.select("#pasted button").val()));
        round.press("probe");
        chat.script(saying("Why was Quokka late?"));
        assertThat(round.answer("We shipped two weeks late.")).isEqualTo("Why was Quokka late?");
        round.debrief();

        String id = server.store()
                .journal()
                .entries(PastedQuestion.KIND)
                .current()
                .getFirst()
                .id();
        server.store().journal().erasures().erase(Erasable.Type.QUESTION, id, CLOCK.instant());

        assertThat(round.select("main").text()).contains("two weeks late").doesNotContain("Quokka");
        assertThat(api.get("/export.json").body()).contains("two weeks late").doesNotContain("Quokka");
    }
}
