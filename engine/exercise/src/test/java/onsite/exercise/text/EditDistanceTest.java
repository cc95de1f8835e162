package onsite.exercise.text;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class EditDistanceTest {
    @Test
    void aSwapIsOneEditOnlyWhereSwapsCount() {
        assertThat(EditDistance.levenshtein("kitten", "sitting")).isEqualTo(3);
        assertThat(EditDistance.levenshtein("queue", "qeuue")).isEqualTo(2);
        assertThat(EditDistance.withSwaps("queue", "qeuue")).isEqualTo(1);
    }

    @Test
    void noCharacterIsEditedTwice() {
        assertThat(EditDistance.withSwaps("ca", "abc")).isEqualTo(3);
    }

    @Test
    void randomWordsAgreeWithTheRecursiveDefinition() {
        var random = new Random(1);
        for (int i = 0; i < 3_000; i++) {
            String one = word(random);
            String other = word(random);
            String pair = "'" + one + "' and '" + other + "'";
            int typos = byDefinition(one, other, true);

            assertThat(EditDistance.levenshtein(one, other)).as(pair).isEqualTo(byDefinition(one, other, false));
            assertThat(EditDistance.withSwaps(one, other)).as(pair).isEqualTo(typos);
            assertThat(EditDistance.isWithinOneTypo(one, other)).as(pair).isEqualTo(typos <= 1);
            assertThat(EditDistance.isOneSwap(one, other)).as(pair).isEqualTo(isOneSwap(one, other));
        }
    }

    /// Three letters make near misses common.
    private static String word(Random random) {
        var word = new StringBuilder();
        random.ints(random.nextInt(6), 'a', 'd').forEach(word::appendCodePoint);
        return word.toString();
    }

    private static int byDefinition(String from, String to, boolean allowsSwaps) {
        if (from.isEmpty() || to.isEmpty()) {
            return from.length() + to.length();
        }
        int replaced = byDefinition(from.substring(1), to.substring(1), allowsSwaps)
                + (from.charAt(0) == to.charAt(0) ? 0 : 1);
        int deleted = 1 + byDefinition(from.substring(1), to, allowsSwaps);
        int inserted = 1 + byDefinition(from, to.substring(1), allowsSwaps);
        int best = Math.min(replaced, Math.min(deleted, inserted));
        if (allowsSwaps && from.length() > 1 && to.startsWith(swapped(from, 0).substring(0, 2))) {
            return Math.min(best, 1 + byDefinition(from.substring(2), to.substring(2), true));
        }
        return best;
    }

    private static boolean isOneSwap(String one, String other) {
        return !one.equals(other)
                && IntStream.range(0, one.length() - 1)
                        .anyMatch(at -> swapped(one, at).equals(other));
    }

    private static String swapped(String word, int at) {
        return word.substring(0, at) + word.charAt(at + 1) + word.charAt(at) + word.substring(at + 2);
    }
}
