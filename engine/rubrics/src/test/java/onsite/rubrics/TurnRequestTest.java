package onsite.rubrics;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import onsite.exercise.interview.Level;
import org.junit.jupiter.api.Test;

class TurnRequestTest {
    private static final TurnRequest REQUEST = new TurnRequest(
            "Serve 500 users.",
            new LinkedHashMap<>(Map.of("7", "Is it sorted?")),
            TurnRequest.topics(AnswerType.STORY.rubric(), Level.SENIOR),
            "cache = 64",
            List.of(new Exchange(
                    "Tell me about a time you fixed something.", "We cut latency by 40% on twelve servers.")));

    /// @param reply with single quotes
    private static Turn check(String reply) {
        return REQUEST.check(reply.replace('\'', '"')).orElseThrow();
    }

    @Test
    void onlyPreparedFactsCount() {
        assertThat(check("{'facts':['7', 7, '8', 'It is sorted.'],'say':''}").facts())
                .containsExactly("7");
        assertThat(check("{'facts':null,'say':''}").facts()).isEmpty();
    }

    @Test
    void aReplyWithoutSayIsNoTurn() {
        assertThat(REQUEST.check("{\"facts\":[\"7\"]}")).isEmpty();
        assertThat(REQUEST.check("Yes, it's sorted.")).isEmpty();
    }

    @Test
    void anAppGetsTheRulesWithoutARound() {
        assertThat(REQUEST.text())
                .startsWith(TurnRequest.rules())
                .contains("Is it sorted?", "cache = 64", "twelve servers");
        assertThat(TurnRequest.rules()).doesNotContain("{round}");
    }

    @Test
    void ownWordsComeWithTheirHelpAndAKnownTopic() {
        assertThat(check("{'say':'Okay. Who did?','help':1,'topic':'own'}").speech())
                .contains(new Turn.Speech("Okay. Who did?", 1, "own"));
        assertThat(check("{'say':'Why?','help':0,'topic':'other'}").speech()).contains(new Turn.Speech("Why?", 0, ""));
        assertThat(check("{'say':''}").speech()).contains(new Turn.Speech("", 0, ""));
    }

    @Test
    void uncountedHelpAndLecturesAreRefused() {
        assertThat(REQUEST.check("{\"say\":\"Use a heap.\"}")).isEmpty();
        assertThat(REQUEST.check("{\"help\":0,\"say\":\"" + "word ".repeat(100) + "\"}"))
                .isEmpty();
    }
}
