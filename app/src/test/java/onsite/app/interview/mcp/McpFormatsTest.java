package onsite.app.interview.mcp;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.modelcontextprotocol.client.McpSyncClient;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import onsite.app.ApiClient;
import onsite.app.FeatureRegistry;
import onsite.app.Patterns;
import onsite.app.RoundSample;
import onsite.app.Server;
import onsite.app.TestContent;
import onsite.app.TestContext;
import onsite.app.interview.feedback.ScriptedReader;
import onsite.app.platform.context.Feature;
import onsite.app.platform.registry.ExerciseRegistry;
import onsite.app.platform.registry.ExerciseStage;
import onsite.app.platform.roundkinds.Room;
import onsite.app.platform.roundkinds.RoundKind;
import onsite.app.platform.roundkinds.RoundKinds;
import onsite.app.platform.rounds.MockEventLog;
import onsite.app.platform.rounds.RoundPlan;
import onsite.app.platform.rounds.RoundState;
import onsite.app.platform.store.SessionId;
import onsite.catalog.snapshot.LoadedContent;
import onsite.coach.memory.StudyDay;
import onsite.codebase.change.ChangeRound;
import onsite.exercise.ExerciseId;
import onsite.exercise.Slug;
import onsite.exercise.interview.RoundType;
import onsite.interviewer.Brief;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/// An app holds the conversation of each format in which the candidate works in the browser.
@Tag("slow")
@Timeout(600)
class McpFormatsTest {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final RoundKinds FORMATS = Feature.roundKinds(FeatureRegistry.ALL);
    private static final String PLAN = "My plan is to go through the data once, and keep what I need in one place.";
    private static final String CHEAP = "sql";
    private static final String FIX = "Handle the empty case first.";

    @TempDir
    private static Path home;

    private static Server server;
    private static ApiClient api;
    private static McpSyncClient client;
    private static LoadedContent content;

    @BeforeAll
    static void start() {
        server = Server.start(TestContext.of(home, System.err), 0);
        api = new ApiClient(server);
        client = McpApp.connect(home);
        content = LoadedContent.read(TestContent.FEW);
    }

    @AfterAll
    static void stop() {
        client.closeGracefully();
        server.close();
    }

    /// A new target overrides the language of earlier submissions. Python alone would rule out the only assisted
    /// exercise, and change the wording of the statements.
    @BeforeEach
    void preferJava() throws Exception {
        String date =
                StudyDay.of(Instant.now(), ZoneId.systemDefault()).plusWeeks(1).toString();
        post(
                "/plan",
                Map.of("company", "stripe", "level", "senior", "date", date, "hours", "2", "language", "java,python"));
    }

    static List<String> otherFormats() {
        return List.of("levels", "integration", "squash", "object-design", "threads", "lab", "reviews", "assisted");
    }

    @Test
    void aSqlRoundGoesFromTheBrowserToTheDebrief() throws Exception {
        aNewRoundSendsTheCandidateToTheBrowser(CHEAP);
        theConversationGoesFromAFactToTheDebrief(CHEAP);
    }

    @Tag("long")
    @ParameterizedTest
    @MethodSource("otherFormats")
    void everyOtherFormatDoesToo(String format) throws Exception {
        aNewRoundSendsTheCandidateToTheBrowser(format);
        theConversationGoesFromAFactToTheDebrief(format);
    }

    private void aNewRoundSendsTheCandidateToTheBrowser(String format) {
        String opening = McpApp.result(client, "start_round", Map.of("kind", format), false);
        String id = Patterns.find("The round's id is (\\w+)", opening);

        assertThat(opening).contains("/interview/session/" + id, "Ask the candidate to open", "Interviewer: ");
        assertThat(McpApp.result(client, "run", Map.of("round", id), true)).contains("in the browser");
        assertThat(McpApp.result(client, "end_round", Map.of("round", id), false))
                .contains("The whole debrief")
                .doesNotContain("submit_reading");
    }

    private void theConversationGoesFromAFactToTheDebrief(String format) throws Exception {
        var interview = new Interview(format);
        interview.askAndTakeAHint();
        interview.say(PLAN, "");
        assertThat(interview.say("Am I on the right track?", FIX)).endsWith("Interviewer: " + FIX);
        interview.checkThatNothingLeaked();

        interview.finishTheSession();
        assertThat(interview.endAndRead()).contains("The whole debrief");
        assertThat(interview.page()).contains(FIX);
        assertThat(interview.page().contains("The help you got")).isEqualTo(interview.hasHints());
    }

    @Tag("long")
    @ParameterizedTest
    @ValueSource(strings = {"squash", "sql", "levels"})
    void theAppFollowsTheWorkFromAWrongDraftToAPass(String format) throws Exception {
        var interview = new Interview(format);
        interview.say(PLAN, "");
        interview.typeAWrongDraft();
        assertThat(interview.say("I'm done.", "")).contains("Their work as it is now");
        assertThat(interview.use("run_draft")).contains("fails").doesNotContain("Interviewer: ");
        assertThat(interview.use("show_failing_case"))
                .containsSubsequence("Interviewer: ", interview.sample.challenge());
        assertThat(interview.act("next_question")).contains("only once the candidate has finished");
        assertThat(interview.call("end_round", Map.of())).contains("hasn't finished");
        interview.checkThatNothingLeaked();

        int stages = interview.sample.right().size();
        for (int stage = 1; stage < stages; stage++) {
            interview.submit(stage);
            Brief next = interview.brief(stage + 1).orElseThrow();
            assertThat(interview.say("Okay.", ""))
                    .containsIgnoringWhitespaces(next.statement())
                    .contains(next.agenda().opening());
        }
        interview.submit(stages);
        assertThat(interview.act("look")).contains("Interviewer: That passes all the tests.");
        assertThat(interview.endAndRead()).contains("The whole debrief");
    }

    @Tag("long")
    @Test
    void endingAnOpenReviewTakesASecondCall() throws Exception {
        var interview = new Interview("reviews");

        assertThat(interview.call("end_round", Map.of())).contains("hasn't finished");
        assertThat(interview.state().ended()).isFalse();
        interview.call("end_round", Map.of());
        assertThat(interview.state().ended()).isTrue();
    }

    private static String post(String address, Map<String, String> fields) throws Exception {
        HttpResponse<String> response = api.form(address, fields);
        assertThat(response.statusCode()).as(response.body()).isEqualTo(303);
        return response.headers().firstValue("Location").orElseThrow();
    }

    /// A round on the format's [RoundSample], because `start_round` draws any exercise.
    private static final class Interview {
        private final SessionId id = SessionId.next(new SecureRandom());
        private final StringBuilder results = new StringBuilder();
        private final RoundKind format;
        private final RoundSample sample;
        private final ExerciseId exercise;

        /// Empty unless the exercise runs as a session.
        private final String room;

        Interview(String name) throws Exception {
            format = FORMATS.named(name).orElseThrow();
            sample = RoundSample.of(name);
            exercise = new ExerciseId(format.exerciseKind(), new Slug(sample.slug()));
            RoundPlan plan = RoundPlan.single(format.countsAs(), exercise, 60);
            new MockEventLog(server.store().journal()).append(id, plan, Instant.now());
            room = format.room() instanceof Room.OwnPage
                    ? post(ExerciseRegistry.address(exercise) + "?round=" + id, Map.of("language", "python"))
                    : "";
            assertThat(act("look"))
                    .containsIgnoringWhitespaces(brief(1).orElseThrow().statement());
        }

        Optional<Brief> brief(int stage) {
            return format.script().orElseThrow().brief(exercise, stage, content);
        }

        RoundState state() {
            return RoundState.of(new MockEventLog(server.store().journal()).of(id))
                    .orElseThrow();
        }

        String page() throws Exception {
            return api.get(room.isEmpty() ? state().address() : room).body();
        }

        String call(String tool, Map<String, Object> arguments) {
            Map<String, Object> all = new HashMap<>(arguments);
            all.put("round", id.text());
            String result = McpApp.result(client, tool, all, false);
            while (result.startsWith("Onsite is still working")) {
                result = McpApp.result(client, "get_result", Map.of(), false);
            }
            results.append(result);
            return result;
        }

        /// @param reply empty to keep quiet
        String say(String words, String reply) {
            return call("say", Map.of("words", words, "reply", reply));
        }

        String use(String tool) {
            return call("use_tool", Map.of("name", tool));
        }

        boolean hasHints() {
            return !brief(1).orElseThrow().hints().isEmpty();
        }

        String act(String action) {
            return call("act", Map.of("action", action));
        }

        void askAndTakeAHint() {
            Brief brief = brief(1).orElseThrow();
            assertThat(results.toString())
                    .containsIgnoringWhitespaces(
                            brief.facts().firstEntry().getValue().answer());
            if (brief.hints().isEmpty()) {
                assertThat(results).doesNotContain("- give_hint:");
            } else {
                assertThat(use("give_hint"))
                        .contains("Interviewer: " + brief.hints().firstEntry().getValue());
            }
        }

        void checkThatNothingLeaked() {
            Brief first = brief(1).orElseThrow();
            List<String> secrets = new ArrayList<>(sample.secrets());
            brief(2).filter(next -> !next.statement().equals(first.statement())).ifPresent(next -> {
                secrets.add(next.approach());
                secrets.add(next.statement().lines().findFirst().orElseThrow());
                secrets.addAll(next.hints().values());
            });
            // The candidate's changes also list the lines that they removed from the given code.
            String shown = results.toString().replaceAll("(?m)^(> | {4})-.*", "");
            assertThat(secrets).noneMatch(shown::contains);
        }

        private String stageId(int stage) {
            return new ExerciseStage(exercise, stage)
                    .idAmong(sample.right().size())
                    .shortText();
        }

        void typeAWrongDraft() throws Exception {
            String drafts = "/api/v1/drafts/%s/%s?round=%s"
                    .formatted(stageId(1), sample.language().id(), id);
            String body = JSON.writeValueAsString(Map.of("source", sample.wrong()));
            assertThat(api.put(drafts, body).statusCode()).isEqualTo(204);
        }

        void submit(int stage) throws Exception {
            Map<String, String> files = sample.files(sample.right().get(stage - 1));
            var body = Map.of(
                    "problem", stageId(stage), "language", sample.language().id(), "files", files);
            api.post("/api/v1/submissions", JSON.writeValueAsString(body));
        }

        void finishTheSession() throws Exception {
            if (format.countsAs() == RoundType.ASSISTED) {
                for (String move : List.of("/stop", "/answer", "/replay")) {
                    post(room + move, Map.of());
                }
            } else if (!room.isEmpty()) {
                for (int number = 0; number < ChangeRound.SIZE; number++) {
                    post(room + "/submit", Map.of("number", String.valueOf(number)));
                }
            }
        }

        /// Returns the debrief that the app gets.
        String endAndRead() throws Exception {
            String request = call("end_round", Map.of());
            assertThat(request).contains(PLAN);
            if (!results.toString().contains("That passes")) {
                checkThatNothingLeaked();
            }
            return call(
                    "submit_reading",
                    Map.of("reply", ScriptedReader.grading("yes").reply(request)));
        }
    }
}
