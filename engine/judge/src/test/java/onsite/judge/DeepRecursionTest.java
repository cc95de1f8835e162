package onsite.judge;

import static org.assertj.core.api.Assertions.assertThat;

import onsite.exercise.Judgement;
import onsite.exercise.Language;
import onsite.exercise.Verdict;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Right solutions that recurse once for each value of the largest inputs.
@Tag("slow")
class DeepRecursionTest {

    @Test
    void oneCallForEachNodeIsAccepted() {
        accepted("reverse-list", """
                class Solution:
                    def reverse_list(self, head):
                        if head is None or head.next is None:
                            return head
                        new_head = self.reverse_list(head.next)
                        head.next.next = head
                        head.next = None
                        return new_head
                """);
    }

    @Test
    void oneCachedCallForEachValueIsAccepted() {
        accepted("non-adjacent-jobs", """
                from functools import cache

                class Solution:
                    def best_total(self, values):
                        @cache
                        def best(i):
                            if i >= len(values):
                                return 0
                            return max(best(i + 1), values[i] + best(i + 2))

                        return best(0)
                """);
    }

    private static void accepted(String slug, String source) {
        Judgement judgement = Fixture.judged(slug, Language.PYTHON, source);

        assertThat(judgement.failure()).isEmpty();
        assertThat(judgement.verdict()).isEqualTo(Verdict.ACCEPTED);
    }
}
