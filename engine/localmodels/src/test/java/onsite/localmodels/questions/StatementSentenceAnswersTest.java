package onsite.localmodels.questions;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import onsite.exercise.InterviewerNotes.Question;
import org.junit.jupiter.api.Test;

class StatementSentenceAnswersTest {
    @Test
    void onlyWholeSentencesOfProseAreQuoted() {
        String statement = """
                Return `a[i]`, or *every* one. Empty cells contain a `.`.
                Write this class:

                ## Methods

                - `add()` adds
                  a value.

                ```example
                Not this. Nor this.
                ```
                """;

        assertThat(StatementSentenceAnswers.of(statement).values())
                .extracting(Question::question)
                .containsExactly("“Return a[i], or every one.”", "“Empty cells contain a ..”", "“add() adds a value.”");
    }

    @Test
    void theModelGetsAQuestionWithoutRunUpShorthandOrTypos() {
        assertThat(QuestionTextCleaner.of(
                        "OK so, just to confirm: any dupes in the intervlas",
                        List.of("Merge the intervals."),
                        _ -> false))
                .isEqualTo("any duplicates in the intervals?");
    }
}
