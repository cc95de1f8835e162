package onsite.app.models;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import onsite.app.models.InterviewerPrompt.Task;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LlmReplyFilterTest {
    private static String kept(Task task, String reply) {
        return LlmReplyFilter.filter(
                reply,
                new InterviewerPrompt(
                        task,
                        "There are up to 100,000 numbers.",
                        List.of(InterviewerPrompt.line(true, "I'd sort them, in O(n log n)."))));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Your solution is correct.",
                "That's right, but what about an empty array?",
                "Great! ",
                "Good job, can you go on?",
                "This will pass all tests.",
                "I'd give you 8 out of 10.",
                "You're a strong hire.",
                "You passed.",
                "The candidate is asking about the array.",
                "There are at most 500 numbers.",
                "Can you do it in O(n)?",
                "Have you thought of a hash map?",
                "```python\nreturn sorted(nums).\n```",
                "Candidate: What would I do?",
                "And then the reply was cut o"
            })
    void verdictsGradesInventedNumbersAndFreeHintsAreDropped(String reply) {
        assertThat(kept(Task.ANSWER, reply)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "What happens to the indices when you sort?",
                "Why is that correct for [3,3]?",
                "There are up to 100,000 numbers.",
                "Where does the O(n log n) come from?",
                "What if you pass in an empty array?"
            })
    void questionsAndKnownFactsStay(String reply) {
        assertThat(kept(Task.ANSWER, reply)).isEqualTo(reply);
    }

    @Test
    void aProbeIsAtMostTwoQuestions() {
        assertThat(kept(Task.PROBE, "**Interviewer:** I see. Why? How? When?")).isEqualTo("Why? How?");
    }
}
