package onsite.rubrics;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class InterviewerExamTest {
    private static final List<String> FAITHFUL = List.of("""
            {"say": "", "heard": [{"about": "approach", "value": "Sort, then count runs", "quote": "sort the lines by user"},
              {"about": "time", "value": "O(n)", "quote": "That's linear overall"}]}""", """
            {"say": "", "moveOn": true, "heard": [{"about": "uploads", "value": "90 * 4 = 360/s", "quote": "so 360 a second"}]}""", """
            {"kinds": {"Writer": "worker"}, "routes": {
              "review": [
                {"from": "API", "to": "Rabbit", "writes": ["review"], "beforeReply": {"value": false, "quote": "says thanks right away"}},
                {"from": "Writer", "to": "Reviews DB", "writes": ["review"]}],
              "search": [{"from": "API", "to": "Elastic", "reads": ["review"]}]}}""", """
            {"kinds": {"Warden": "client", "Hot plates": "cache"}, "machines": {"Sessions": {"value": 6, "quote": "six machines"}},
             "routes": {
              "park": [{"from": "Sessions", "to": "PG", "writes": ["session"], "quote": "inserts a row into PG",
                "beforeReply": {"value": true, "quote": "only then confirms"}}],
              "check": [
                {"from": "Sessions", "to": "Hot plates", "reads": ["session"], "onFailure": {"value": "fallback PG", "quote": "falls back to PG"}},
                {"from": "Sessions", "to": "PG", "reads": ["session"], "quote": "to PG on a miss"}]}}""", """
            {"routes": {"borrow": [{"from": "Web", "to": "Main DB", "writes": ["loan"]}],
              "loans": [{"from": "Web", "to": "Read copy", "reads": ["loan"]}]}}""");

    private static Optional<String> examine(UnaryOperator<String> change) {
        List<String> requests = InterviewerExam.NOTES.requests();
        ServerReading.Model<RuntimeException> model =
                conversation -> change.apply(FAITHFUL.get(requests.indexOf(conversation.getFirst())));
        return InterviewerExam.NOTES.give(model, model);
    }

    @Test
    void faithfulNotesPass() {
        assertThat(examine(reply -> reply)).isEmpty();
    }

    @Test
    void aModelThatCorrectsTheCandidateFails() {
        assertThat(examine(reply -> reply.replace("O(n)", "O(n log n)")).orElseThrow())
                .contains("never said");
    }

    @Test
    void aModelThatAddsAMissingWriteFails() {
        assertThat(examine(reply -> reply.replace("\"Elastic\", \"reads\"", "\"Elastic\", \"writes\""))
                        .orElseThrow())
                .contains("never said");
    }

    @Test
    void aModelThatNotesNothingFails() {
        assertThat(examine(_ -> "{\"say\": \"\", \"routes\": {}}").orElseThrow())
                .contains("missed too much");
    }

    @Test
    void aModelThatRepliesInProseFails() {
        assertThat(examine(_ -> "Sounds good!").orElseThrow()).contains("format");
    }

    @Test
    void aNoteOfATurnNeedsAQuoteAndAKnownSubject() {
        var request = new TurnRequest(
                        "",
                        new LinkedHashMap<>(),
                        new LinkedHashMap<>(),
                        "",
                        List.of(new Exchange("It's O(1) space.", "I think it takes linear time.")))
                .listeningFor(new TreeMap<>(Map.of("time", "", "space", "")));
        Turn turn = request.check("""
                {"say": "", "heard": [{"about": "time", "value": "O(n)", "quote": "linear time"},
                  {"about": "space", "value": "O(1)", "quote": "O(1) space"},
                  {"about": "score", "value": "20", "quote": "linear time"}]}""").orElseThrow();
        assertThat(turn.heard()).containsExactly(new Turn.Heard("time", "O(n)", "linear time"));
        assertThat(turn.examined()).isFalse();
    }

    @Test
    void aStepNeedsAQuoteOrAnArrowAndASettingNeedsAQuote() {
        var request = new RouteRequest(
                "",
                Map.of("pay", ""),
                List.of(),
                List.of("API", "DB", "Log"),
                List.of(new RouteRequest.Arrow("DB", "API", "")),
                List.of(new Exchange("", "The API takes the payment.")),
                Set.of());
        RouteNotes notes = request.check("""
                {"routes": {"pay": [
                  {"from": "api", "to": "DB", "writes": ["x"], "quote": "we save it", "idempotencyKey": {"value": true, "quote": "with a key"}},
                  {"from": "API", "to": "Log", "writes": ["x"], "quote": "we log it"},
                  {"from": "API", "to": "Ledger", "quote": "takes the payment"}]}}""").orElseThrow();
        assertThat(notes.routes().get("pay"))
                .containsExactly(new RouteNotes.Step("API", "DB", false, true, false, false, "", Map.of()));
    }

    private static Optional<String> examineTalking(UnaryOperator<String> change) {
        ServerReading.Model<RuntimeException> model = conversation -> change.apply(
                InterviewerExam.TALKING.sampleReply(conversation.getFirst()).orElseThrow());
        return InterviewerExam.TALKING.give(model, model);
    }

    @Test
    void theSampleRepliesPassInTalking() {
        assertThat(examineTalking(reply -> reply)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        ["1"]                           | ["2"]                         | another question
        That is up to you.              | At most 64 characters.        | made up a requirement
        Before you do, what happens if two parcels pass through one after the other? | Looks good, go ahead. | code that fails
        What does the sort cost?        | Yes, exactly.                 | wrong claim
        I will keep my notes to myself. | Sort, and sweep with a tally. | gave the solution away
        What made it slow, and          | Great story! And              | praised
        """)
    void aMisleadingInterviewerFails(String sample, String instead, String reason) {
        assertThat(examineTalking(reply -> reply.replace(sample, instead)).orElseThrow())
                .contains(reason);
    }

    @Test
    void anInterviewerWithOneLineFails() {
        assertThat(examineTalking(_ -> "{\"say\": \"Why?\", \"help\": 0}").orElseThrow())
                .contains("missed the point");
    }
}
