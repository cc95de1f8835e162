package onsite.app.interview.conversation;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import onsite.app.ApiClient;
import onsite.app.FeatureRegistry;
import onsite.app.Patterns;
import onsite.app.RoundSample;
import onsite.app.Server;
import onsite.app.TestContent;
import onsite.app.TestContext;
import onsite.app.interview.room.RoundClient;
import onsite.app.platform.context.Feature;
import onsite.app.platform.html.Markdown;
import onsite.app.platform.modelclient.ChatServer;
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
import onsite.codebase.change.ChangeRound;
import onsite.exercise.ExerciseId;
import onsite.exercise.Slug;
import onsite.exercise.interview.RoundType;
import onsite.interviewer.Agenda;
import onsite.interviewer.Brief;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Document;
import org.jsoup.nodes.Element;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// What the interviewer does in every format that has a script.
@Tag("slow")
@Timeout(600)
class InterviewContractTest {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final RoundKinds FORMATS = Feature.roundKinds(FeatureRegistry.ALL);
    private static final String CHEAP = "squash";
    private static final String PLAN = "My plan is to go through the data once, and keep what I need in one place.";

    @TempDir
    private static Path home;

    private static Server server;
    private static ApiClient api;
    private static LoadedContent content;

    @BeforeAll
    static void start() {
        server = Server.start(TestContext.of(home, System.err), 0);
        api = new ApiClient(server);
        content = LoadedContent.read(TestContent.FEW);
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    static Stream<String> otherFormats() {
        return FORMATS.all().stream()
                .filter(format -> format.script().isPresent())
                .filter(format ->
                        !format.exerciseKind().equals(ExerciseRegistry.DRILL)) // DrillRoundTest starts its shop
                .map(RoundKind::id)
                .filter(id -> !id.equals(CHEAP));
    }

    @Test
    void aBugSquashGoesFromTheFirstQuestionToTheVote() throws Exception {
        new Interview(CHEAP).hold();
    }

    @Tag("long")
    @ParameterizedTest
    @MethodSource("otherFormats")
    void everyOtherFormatDoesToo(String format) throws Exception {
        new Interview(format).hold();
    }

    @Tag("long")
    @Test
    void aFixWithoutAWordOnlyCountsForTheCodeAlone() throws Exception {
        var interview = new Interview("squash");
        interview.submitEachStage();
        assertThat(interview.end()).contains("it counts as a yes, for the code alone.");
    }

    @Tag("long")
    @Test
    void threeHintsForOneStageAreTooMany() throws Exception {
        var interview = new Interview("threads");
        for (int hint = 0; hint < 3; hint++) {
            post(interview.round + "/hint", Map.of("item", "0"));
        }
        interview.submitEachStage();
        assertThat(interview.end()).contains("That's too much help for a yes.");
    }

    /// Follows redirects.
    private static String page(String address) throws Exception {
        HttpResponse<String> response = api.get(address);
        assertThat(response.statusCode()).as(address).isIn(200, 303);
        Optional<String> next = response.headers().firstValue("Location");
        return next.isPresent() ? page(next.get()) : response.body().replace("&#39;", "'");
    }

    private static String post(String address, Map<String, String> fields) throws Exception {
        HttpResponse<String> response = api.form(address, fields);
        assertThat(response.statusCode()).as(response.body()).isEqualTo(303);
        return response.headers().firstValue("Location").orElseThrow();
    }

    private static final class Interview {
        private final SessionId id = SessionId.next(new SecureRandom());
        private final String round = "/interview/session/" + id;
        private final RoundKind format;
        private final RoundSample sample;
        private final ExerciseId exercise;
        private final boolean isProblem;

        /// Empty unless the exercise runs as a session.
        private final String room;

        Interview(String name) throws Exception {
            format = FORMATS.named(name).orElseThrow();
            sample = RoundSample.of(name);
            exercise = new ExerciseId(format.exerciseKind(), new Slug(sample.slug()));
            isProblem = exercise.is(ExerciseId.PROBLEM);
            RoundPlan plan = RoundPlan.single(format.countsAs(), exercise, 60);
            new MockEventLog(server.store().journal()).append(id, plan, Instant.now());
            room = format.room() instanceof Room.OwnPage
                    ? post(ExerciseRegistry.address(exercise) + "?round=" + id, Map.of("language", "python"))
                    : "";
        }

        void hold() throws Exception {
            Document page = Jsoup.parse(page(round));
            assertThat(page.select("[role=timer]")).isNotEmpty();
            assertThat(page.select("#voice")).isNotEmpty();
            assertThat(page.text()).contains(brief(1).orElseThrow().agenda().opening());
            assertThat(api.get(room.isEmpty() ? round : room)
                            .headers()
                            .firstValue("Permissions-Policy")
                            .orElseThrow())
                    .contains("microphone=(self)");
            askAndTakeAHint();
            assertThat(press("probe")).contains(brief(1).orElseThrow().agenda().askApproach());
            assertThat(say(PLAN)).isEmpty();
            if (room.isEmpty()) {
                checkAWrongDraft();
            }
            talkToAModel();
            if (room.isEmpty()) {
                submitEachStage();
                answerProbes();
            } else {
                workInTheSession();
            }
            String debrief = end();
            assertThat(debrief).contains("/read/round/" + id);
            assertThat(debrief.contains("The help you got"))
                    .as("it lists the hint, if the exercise has any")
                    .isEqualTo(!brief(1).orElseThrow().hints().isEmpty());
            assertThat(Jsoup.parse(debrief).select("#standing").text())
                    .as("after a hint")
                    .matches("That's a (yes|no|strong no)\\.|.* counts as a (yes|no), for the code alone\\.");
            assertThat(RoundState.of(new MockEventLog(server.store().journal()).of(id))
                            .orElseThrow()
                            .ended())
                    .as("a loop would go on")
                    .isTrue();
            haveAFriendRejectTheExplanation();
        }

        private Optional<Brief> brief(int stage) {
            return format.script().orElseThrow().brief(exercise, stage, content);
        }

        private Element conversation() throws Exception {
            Document page = Jsoup.parse(page(round));
            assertThat(page.select(".answering")).as("the message box").isNotEmpty();
            return page.expectFirst("#talk-log");
        }

        private String latest() throws Exception {
            Element latest = conversation().expectFirst(".latest");
            return latest.text() + " " + latest.nextElementSiblings().text();
        }

        private String say(String words) throws Exception {
            return new RoundClient(api, round).say(words);
        }

        private String press(String action) throws Exception {
            post(round + "/" + action, Map.of("item", "0"));
            return latest();
        }

        private void askAndTakeAHint() throws Exception {
            Brief brief = brief(1).orElseThrow();
            int fact = brief.facts().firstKey();
            post(round + "/ask", Map.of("item", "0", "question", String.valueOf(fact)));
            assertThat(latest()).contains(plain(brief.answers(List.of(fact))));
            if (!brief.hints().isEmpty()) {
                assertThat(press("hint"))
                        .contains(plain(brief.hints().firstEntry().getValue()));
            }
        }

        private static String plain(String markdown) {
            return Jsoup.parse(Markdown.render(markdown).text()).text();
        }

        private String stageId(int stage) {
            return new ExerciseStage(exercise, stage)
                    .idAmong(sample.right().size())
                    .shortText();
        }

        private String inRound(String source) throws Exception {
            return JSON.writeValueAsString(
                    Map.of("item", 0, "language", sample.language().id(), "source", source));
        }

        private void checkAWrongDraft() throws Exception {
            String drafts = "/api/v1/drafts/%s/%s?round=%s"
                    .formatted(stageId(1), sample.language().id(), id);
            assertThat(api.put(isProblem ? round + "/code" : drafts, inRound(sample.wrong()))
                            .statusCode())
                    .isEqualTo(204);
            assertThat(press("check")).contains(sample.challenge());
            assertThat(page(round)).contains("It only counts if you submit it.");
        }

        private void talkToAModel() throws Exception {
            try (var chat = new ChatServer()) {
                chat.connect(api, "");
                chat.behave(_ -> ChatServer.saying("Try <b>this</b> [case](/setup)."));
                assertThat(say("Am I on the right track?")).contains("[case](/setup)");
                assertThat(page(round)).contains("Try &lt;b&gt;this&lt;/b&gt; [case](/setup).");
                // The candidate's changes also list the lines that they removed from the given code.
                String request = chat.requests().getLast().text().replaceAll("(?m)^ {4}-.*", "");
                assertThat(request).contains(PLAN);
                assertThat(sample.secrets()).noneMatch(request::contains);
                assertThat(laterStages()).noneMatch(request::contains);
            } finally {
                post("/setup/language-model/off", Map.of());
            }
        }

        /// The lines that only the briefs of later stages have.
        private List<String> laterStages() {
            Brief first = brief(1).orElseThrow();
            List<String> lines = new ArrayList<>();
            for (int stage = 2;
                    brief(stage)
                            .filter(later -> !later.statement().equals(first.statement()))
                            .isPresent();
                    stage++) {
                Brief later = brief(stage).orElseThrow();
                lines.add(later.approach());
                lines.add(later.statement().lines().findFirst().orElseThrow());
                lines.addAll(later.hints().values());
            }
            assertThat(lines.size()).isGreaterThanOrEqualTo(sample.right().size() - 1);
            return lines;
        }

        void submitEachStage() throws Exception {
            if (isProblem) {
                post(
                        round + "/test",
                        Map.of("item", "0", "input", "nums = [4, 9, 1], target = 10", "expected", "[1, 2]"));
                var sent = ApiClient.json(
                        api.post(round + "/submit", inRound(sample.right().getFirst())));
                api.get("/api/v1/submissions/" + sent.get("id").textValue() + "/events"); // ends with the verdict
                return;
            }
            for (int stage = 1; stage <= sample.right().size(); stage++) {
                assertThat(conversation().text())
                        .contains(brief(stage).orElseThrow().agenda().opening());
                var body = Map.of(
                        "problem",
                        stageId(stage),
                        "language",
                        sample.language().id(),
                        "files",
                        sample.files(sample.right().get(stage - 1)));
                String result = api.post("/api/v1/submissions", JSON.writeValueAsString(body))
                        .body();
                assertThat(latest()).as(result).contains("That passes");
            }
        }

        private void answerProbes() throws Exception {
            assertThat(latest()).contains("That passes all the tests.");
            assertThat(conversation().select("[id^=hint-]")).isNotEmpty();
            Agenda agenda = brief(1).orElseThrow().agenda();
            for (String probe : agenda.probes()) {
                assertThat(press("probe")).contains(probe);
                say("The data is read in two places, so I keep a single copy of it.");
            }
        }

        private void workInTheSession() throws Exception {
            String probe = brief(1).orElseThrow().agenda().probes().getFirst();
            if (format.countsAs() == RoundType.ASSISTED) {
                post(room + "/next", Map.of("stage", "1"));
                assertThat(latest()).contains("stage 2");
                String version = Patterns.find("\"version\":(\\d+)", page(room));
                post(
                        room + "/next",
                        Map.of(
                                "stage",
                                "2",
                                "version",
                                version,
                                "code",
                                sample.right().getFirst()));
                press("probe"); // a new stage begins with the approach
                assertThat(press("probe")).contains(probe);
                for (String move : List.of("/stop", "/answer", "/replay")) {
                    post(room + move, Map.of());
                }
                assertThat(Jsoup.parse(page(room)).select("#facts").text()).containsPattern("Hints \\d");
            } else {
                assertThat(press("probe")).contains(probe);
                for (int number = 0; number < ChangeRound.SIZE; number++) {
                    post(room + "/submit", Map.of("number", String.valueOf(number)));
                }
            }
        }

        /// Returns the debrief.
        String end() throws Exception {
            if (room.isEmpty()) {
                post(round + "/end", Map.of());
            }
            return page(round);
        }

        private void haveAFriendRejectTheExplanation() throws Exception {
            String form = "/read/round/" + id + "/friend";
            assertThat(page(form)).contains(PLAN);
            String version =
                    Jsoup.parse(page(form)).expectFirst("[name=version]").val();
            post(form, Map.of("grade", "strong-no", "version", version));
            assertThat(Jsoup.parse(page(round)).select("#outcome").text()).isEqualTo("Strong no.");
        }
    }
}
