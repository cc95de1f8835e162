package onsite.app.interview.room;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import onsite.app.ApiClient;
import onsite.app.FeatureRegistry;
import onsite.app.RecordedCandidate.MovedClock;
import onsite.app.RoundSample;
import onsite.app.Server;
import onsite.app.TestContext;
import onsite.app.platform.context.Feature;
import onsite.app.platform.registry.ExerciseRegistry;
import onsite.app.platform.roundkinds.Room;
import onsite.app.platform.roundkinds.RoundKind;
import onsite.app.platform.roundkinds.RoundKinds;
import onsite.exercise.ExerciseId;
import onsite.exercise.Slug;
import onsite.exercise.interview.RoundType;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/// Rounds without a model: buttons give what's prepared, and nobody pretends to understand a message.
@Tag("slow")
@Timeout(240)
class GuidedRoundTest {
    private static final MovedClock CLOCK = new MovedClock();
    private static final RoundKinds FORMATS = Feature.roundKinds(FeatureRegistry.ALL);

    @TempDir
    private static Path home;

    private static Server server;

    private final List<String> typed = new ArrayList<>();

    @BeforeAll
    static void start() {
        server = Server.start(TestContext.of(home, System.err, CLOCK), 0);
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    private static RoundClient begin(RoundType type, ExerciseId exercise) {
        return RoundClient.begin(server, type, exercise, CLOCK.instant());
    }

    private static RoundClient twoSum() {
        return begin(RoundType.CODING, ExerciseId.of("two-sum"));
    }

    /// Checks that the message is all that the conversation gains.
    private void type(RoundClient round, String action, String message) throws Exception {
        List<String> expected = new ArrayList<>(round.lines());
        expected.add(message);
        round.post(action, Map.of("text", message));
        assertThat(round.api().form(round.address() + "/observe", Map.of()).statusCode())
                .isEqualTo(204);
        assertThat(round.lines()).isEqualTo(expected);
        typed.add(message);
    }

    /// Returns the questions, each of which gets an answer.
    private List<String> answerEveryQuestion(RoundClient round, String action) throws Exception {
        List<String> questions = new ArrayList<>();
        while (round.offers("probe")) {
            String question = round.press("probe");
            assertThat(question).isNotEmpty().isNotIn(questions);
            questions.add(question);
            type(round, action, "This is my answer number " + typed.size() + ".");
        }
        return questions;
    }

    @Test
    void aQuestionInOwnWordsGetsNoAnswerButTheFactsCanBeSearched() throws Exception {
        RoundClient round = twoSum();
        assertThat(round.select("#guided").text()).contains("Nobody answers your messages");

        type(round, "ask", "Could there be duplicates in there?");
        type(round, "ask", "Is the array sorted?");
        type(round, "ask", "Can I have a hint?");

        assertThat(round.select("main").text()).doesNotContain("Values can repeat", "no particular order");
        assertThat(round.select("input[data-filters=facts]")).hasSize(1);
        String found = round.select("#facts > [data-keywords*=duplicates]").text();
        assertThat(found).isEqualTo("Can the same value appear more than once?");
        assertThat(round.pick(found)).startsWith("Values can repeat");
        assertThat(round.select("#facts").text()).doesNotContain(found);
        assertThat(round.status("ask", Map.of("question", "999"))).isEqualTo(404);
    }

    @Test
    void aCodingRoundGoesFromTheFirstQuestionToTheDebrief() throws Exception {
        RoundClient round = twoSum();
        round.pick("Is the array sorted?");
        assertThat(round.press("check")).isEqualTo("You haven't written anything for this part yet.");
        assertThat(round.status("approach", Map.of("text", " "))).isEqualTo(422);
        round.post("approach", Map.of("text", "One pass with a map.", "time", "fast", "space", "n"));
        assertThat(round.reply()).isEmpty();
        assertThat(answerEveryQuestion(round, "ask")).endsWith("Go ahead and code it.");

        round.type(RoundSample.of("coding").wrong());
        type(round, "ask", "I'm done.");
        assertThat(round.press("check")).contains("Walk me through your code with nums");
        round.send("submit", ApiClient.SOLUTION);
        assertThat(round.reply()).isEqualTo("That passes all the tests.");
        assertThat(round.offers("check")).isFalse();

        assertThat(answerEveryQuestion(round, "ask"))
                .startsWith("What's the time and space complexity of your code?")
                .contains("The array is sorted. Can you do it without extra memory?")
                .endsWith("That's all from me, so you can end the round.");
        assertThat(round.offers("extra")).isTrue();
        assertThat(round.request())
                .containsSubsequence(typed)
                .contains("no particular order", "One pass with a map.", "Time: fast");
    }

    @ParameterizedTest
    @CsvSource({"BEHAVIORAL, led-a-project", "PROJECT, migration", "DOMAIN, index-not-used"})
    void aQuestionRoundGoesFromTheQuestionToTheDebrief(RoundType type, String question) throws Exception {
        RoundClient round = begin(type, ExerciseId.question(new Slug(question)));
        if (type == RoundType.BEHAVIORAL) {
            round.press("probe"); // skips the introduction
        }
        assertThat(round.offers("probe")).as("a follow-up before an answer").isFalse();
        type(round, "answer", "Could you repeat the question?");

        List<String> questions = answerEveryQuestion(round, "answer");

        assertThat(questions).hasSizeGreaterThan(2).endsWith("That's all from me, so you can end the round.");
        assertThat(round.request()).containsSubsequence(typed).containsSubsequence(questions);
    }

    static Stream<String> formatsWithAScript() {
        return FORMATS.all().stream()
                .filter(format -> format.script().isPresent())
                .filter(format ->
                        !format.exerciseKind().equals(ExerciseRegistry.DRILL)) // DrillRoundTest starts its shop
                .map(RoundKind::id);
    }

    @ParameterizedTest
    @MethodSource("formatsWithAScript")
    void whatIsTypedAboutAnyWorkGetsNoReplyAndReachesTheReader(String name) throws Exception {
        RoundKind format = FORMATS.named(name).orElseThrow();
        var exercise = new ExerciseId(
                format.exerciseKind(), new Slug(RoundSample.of(name).slug()));
        RoundClient round = begin(format.countsAs(), exercise);
        if (format.room() instanceof Room.OwnPage) {
            String id = round.address().replace("/interview/session/", "");
            round.api().form(ExerciseRegistry.address(exercise) + "?round=" + id, Map.of("language", "python"));
        }
        type(round, "ask", "What can I assume about the input?");

        List<String> questions = answerEveryQuestion(round, "ask");

        assertThat(questions).isNotEmpty();
        assertThat(round.request()).containsSubsequence(typed).containsSubsequence(questions);
    }

    @Test
    void theClockIsTheOnlyThingThatSpeaksUp() throws Exception {
        RoundClient round = twoSum();
        CLOCK.pass(Duration.ofMinutes(41));

        for (int status : List.of(303, 204)) {
            assertThat(round.api().form(round.address() + "/observe", Map.of()).statusCode())
                    .isEqualTo(status);
        }

        assertThat(round.lines()).hasSize(2).last().asString().endsWith("minutes left.");
    }
}
