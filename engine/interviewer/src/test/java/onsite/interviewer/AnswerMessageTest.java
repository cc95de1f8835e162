package onsite.interviewer;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class AnswerMessageTest {
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "Sorry, could you say that again?|ASK_REPEAT",
                "What do you mean by conflict?|ASK_MEANING",
                "Hmm, good question. Let me think.|ASK_MOMENT",
                "How are we on time?|ASK_TIME_LEFT",
                "Does that answer it?|DONE",
                "Is the drop on all platforms, and did anything ship on Tuesday?|QUESTION",
                "I can't think of one. Could I have a different question?|GIVE_UP",
                "Can I use an example from my internship?|MAY_PICK_EXAMPLE",
                "Honestly, I can't think of one.|STUCK"
            })
    void aRequestIsNotAnAnswer(String text, DialogueAct act) {
        assertThat(AnswerMessage.of(text)).isEqualTo(new AnswerMessage(act, false));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "I got stuck.",
                "By May we were done.",
                "Just five minutes.",
                "I asked her, what do you mean?",
                "So what did I do?",
                "Let me think. It was in May.",
                "No."
            })
    void aStoryMayUseTheSameWords(String text) {
        assertThat(AnswerMessage.of(text)).isEqualTo(new AnswerMessage(DialogueAct.STATEMENT, true));
    }
}
