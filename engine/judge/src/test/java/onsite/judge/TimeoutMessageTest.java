package onsite.judge;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import onsite.exercise.Judgement;
import onsite.exercise.Language;
import onsite.exercise.TestScope;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// The message of a timeout says what happened and what to try, and only then gives its numbers.
@Tag("long")
class TimeoutMessageTest {
    private static String message(Judgement judgement) {
        return judgement.failure().orElseThrow().message();
    }

    @Test
    void anEndlessLoopOnASmallInputIsNamed() {
        Judgement judgement = Fixture.judged(
                "two-sum",
                Language.PYTHON,
                "def two_sum(nums, target):\n    while True:\n        pass\n",
                new TestScope.Custom(List.of("[[1,2],3]")));

        assertThat(message(judgement))
                .startsWith("Your code didn't finish, even on a small input. Look for a loop that never ends")
                .matches("\\D+ Onsite stopped it after \\D*[\\d.]+ s of CPU time, and the limit is [\\d.]+ s");
    }
}
