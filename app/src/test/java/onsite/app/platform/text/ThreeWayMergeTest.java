package onsite.app.platform.text;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ThreeWayMergeTest {
    @Test
    void differentWordsMergeAndTheSameWordConflicts() {
        var random = new Random(1);
        List<String> words =
                IntStream.range(0, 12).mapToObj(i -> "$" + i + ".5K").toList();
        String draft = String.join(" ", words);
        for (int i = 0; i < 300; i++) {
            int mine = random.nextInt(words.size());
            int theirs = random.nextInt(words.size());
            List<String> edited = with(words, mine, "$99.5K");
            String both = String.join(" ", with(edited, theirs, "$77.5K"));

            assertThat(ThreeWayMerge.merge(
                                    draft, String.join(" ", edited), String.join(" ", with(words, theirs, "$77.5K")))
                            .orElse(""))
                    .isEqualTo(mine == theirs ? "" : both);
        }
    }

    @Test
    void aRewrittenTextStaysIfTheDraftDoes() {
        assertThat(ThreeWayMerge.merge("Hi,\n\nThanks.", "Hello 🙂\n", "Hi,\n\nThanks."))
                .contains("Hello 🙂\n");
    }

    private static List<String> with(List<String> words, int index, String word) {
        List<String> changed = new ArrayList<>(words);
        changed.set(index, word);
        return changed;
    }
}
