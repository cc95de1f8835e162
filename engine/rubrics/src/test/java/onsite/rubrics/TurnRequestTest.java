package onsite.rubrics;

import static onsite.rubrics.Answers.QUESTION;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import onsite.exercise.interview.Level;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TurnRequestTest {
    private static final TurnRequest REQUEST = new TurnRequest(
            "Serve 500 users.",
            new LinkedHashMap<>(Map.of("7", "Is it sorted?")),
            TurnRequest.topics(AnswerType.STORY.rubric(), Level.SENIOR),
            "cache = 64",
            List.of(new Exchange(QUESTION, "We cut latency by 40% on twelve servers.")));

    /// @param reply with single quotes
    private static Turn check(String reply) {
        return REQUEST.check(reply.replace('\'', '"')).orElseThrow();
    }

    private static String asked(String quote, String question) {
        return check("{'probe':{'topic':'own','quote':'" + quote + "','ask':'" + question + "'}}")
                .probe()
                .orElseThrow()
                .question();
    }

    @Test
    void onlyPreparedFactsCount() {
        assertThat(check("{'facts':['7', 7, '8', 'It is sorted.']}"))
                .isEqualTo(new Turn(List.of("7"), false, false, Set.of(), Optional.empty()));
        assertThat(check("{'facts':['unknown']}").unknown()).isTrue();
        assertThat(check("{'facts':['hint']}").hint()).isTrue();
        assertThat(check("{'facts':null,'covered':[],'probe':'Why?'}")).isEqualTo(Turn.NONE);
        assertThat(REQUEST.check("Yes, it's sorted.")).isEmpty();
    }

    @Test
    void aTopicIsCoveredOnlyByTheCandidatesWords() {
        assertThat(check(
                                "{'covered':{'result':'cut latency by 40','own':'I built it','event':'you fixed something','org':'We cut latency','lesson':true}}")
                        .covered())
                .containsExactly("result");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Which one did you build?",
                "How did you measure the 40%?",
                "Why 64 entries for 500 users?",
                "Why twelve servers?",
                "Which of the two came first?"
            })
    void aShortQuestionAboutTheCandidatesClaimIsAsked(String question) {
        assertThat(asked("cut latency", question)).isEqualTo(question);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Great answer! Why?",
                "The input is sorted. Does that help?",
                "Why? And how?",
                "Tell me more.",
                "Good\\nWhy?",
                "What about 400 users?",
                "What about 4.0?",
                "What about a million users?",
                "Ten servers fail, and then?",
                ""
            })
    void praiseFactsAndNewNumbersAreNot(String question) {
        assertThat(asked("cut latency", question)).isEmpty();
    }

    @Test
    void aProbeNeedsAQuoteAKnownTopicAndAtMostThirtyWords() {
        assertThat(asked("doubled revenue", "How?")).isEmpty();
        assertThat(asked("cut latency", "so ".repeat(29) + "why?")).isNotEmpty();
        assertThat(asked("cut latency", "so ".repeat(30) + "why?")).isEmpty();
        assertThat(asked("cut latency", "so-".repeat(3_000) + "why?")).isEmpty();
        assertThat(check("{'probe':{'topic':'salary','quote':'cut latency','ask':'How?'}}")
                        .probe())
                .isEmpty();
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
