package onsite.migrations.rounds;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ApproachWordsTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "a map",
                "Two pointers.",
                "BFS from every gate at once",
                "Sort by start, then merge each window into the last one.",
                "Keep a stack of indices and pop while the top is smaller."
            })
    void aTechniqueOrAStepIsAnApproach(String text) {
        assertThat(new ApproachWords(text).namesTechnique()).isTrue();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "asdf",
                "I will solve it efficiently and handle all edge cases.",
                "I'll think about it a bit and then write the code.",
                "Use the optimal algorithm.",
                "xor carry shift and bits mask loop banana banana xor carry shift bits",
                "hash map two pointers dynamic programming binary search greedy heap"
            })
    void emptyWordsAndListsOfTechniquesAreNone(String text) {
        assertThat(new ApproachWords(text).namesTechnique()).isFalse();
    }
}
