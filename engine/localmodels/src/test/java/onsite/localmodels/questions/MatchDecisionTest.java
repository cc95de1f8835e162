package onsite.localmodels.questions;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import onsite.exercise.Example;
import onsite.exercise.InterviewerNotes.Question;
import onsite.localmodels.questions.KeywordMatcher.Match;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MatchDecisionTest {
    private static final Question EMPTY =
            new Question("Is an empty string valid?", "Return true.", List.of("What about [1,2]?"));
    private static final Map<Integer, Question> QUESTIONS =
            Map.of(0, EMPTY, KeywordMatcher.CONSTRAINTS, new Question("Limits?", "- `1 ≤ text.length ≤ 9`", List.of()));

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
                    Is nothing at all valid?       | 0    | true
                    Is [1, 2] valid?               | 0    | true
                    Is O(n) fine for 100,000?      | 0    | true
                    Is [2, 1] valid?               | 0    | false
                    Is ([)] valid?                 | 0    | false
                    How long can it be?            | 0    | false
                    Is "abba" valid?               | 0    | false
                    Can the string be empty?       | 0    | false
                    Can the string be empty?       | 1000 | true
                    What if they are all negative? | 1000 | false
                    """)
    void aLikelyAnswerIsOnlyOfferedIfItCouldMislead(String typed, int likely, boolean sure) {
        assertThat(MatchDecision.of(typed, QUESTIONS, Map.of(likely, 0.99)))
                .isEqualTo(new Match(sure, List.of(likely)));
    }

    @Test
    void anAnswerThatTheConstraintsRepeatIsGivenWithThem() {
        int constraints = KeywordMatcher.CONSTRAINTS;

        assertThat(MatchDecision.of("Is nothing at all valid?", QUESTIONS, Map.of(0, 0.5, constraints, 0.4)))
                .isEqualTo(new Match(true, List.of(0, constraints)));
        assertThat(MatchDecision.of("Is nothing at all valid?", QUESTIONS, Map.of(0, 0.5, constraints, 0.2)))
                .isEqualTo(new Match(false, List.of(0, constraints)));
    }

    @Test
    void anyOfThemIsNoAnswerToThisOrThat() {
        var questions = Map.of(0, new Question("Which copy do I keep?", "Any of them.", List.of()));

        assertThat(MatchDecision.of("Keep one or none?", questions, Map.of(0, 0.99))
                        .sure())
                .isFalse();
        assertThat(MatchDecision.of("Keep which one?", questions, Map.of(0, 0.99))
                        .sure())
                .isTrue();
    }

    @Test
    void sentencesOfAShortParagraphAreOneAnswer() {
        var quotes = StatementSentenceAnswers.of("The smaller one explodes. In a tie, both do.\n\nReturn the rest.");

        assertThat(MatchDecision.of("Who wins?", quotes, Map.of(2000, 0.4, 2001, 0.55, 2002, 0.01)))
                .isEqualTo(new Match(true, List.of(2001)));
        assertThat(quotes.values())
                .extracting(Question::answer)
                .startsWith("The statement says: “The smaller one explodes. In a tie, both do.”");
    }

    @Test
    void anExampleIsQuotedIfItHasAnExplanation() {
        var examples = List.of(new Example("n = 2", "2", ""), new Example("n = 1", "1", "It's alone."));

        assertThat(StatementSentenceAnswers.of(examples).values())
                .extracting(Question::answer)
                .containsExactly("Look at example 2: “It's alone.”");
    }

    @Test
    void anAnswerThatLeansOnItsQuestionNamesIt() {
        assertThat(KeywordMatcher.answer("Are only stars valid?", 0, EMPTY))
                .isEqualTo("I take that as “Is an empty string valid?” Return true.");
        assertThat(KeywordMatcher.answer("is the empty string valid", 0, EMPTY)).isEqualTo("Return true.");
    }
}
