package onsite.systems.blocks.trie;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class TrieTest {
    @Test
    void completionsEqualThoseOfASearchThroughAllWords() {
        var random = new SplittableRandom(1);
        var trie = new Trie();
        var popularity = new HashMap<String, Integer>();
        for (int i = 0; i < 5_000; i++) {
            var word = new StringBuilder();
            for (int j = random.nextInt(1, 6); j > 0; j--) {
                word.append((char) ('a' + random.nextInt(3)));
            }
            trie.add(word.toString());
            popularity.merge(word.toString(), 1, Integer::sum);
        }
        for (String prefix : new String[] {"", "a", "bc", "cab", "abcab", "d"}) {
            var expected = popularity.entrySet().stream()
                    .filter(each -> each.getKey().startsWith(prefix))
                    .map(each -> new Trie.Completion(each.getKey(), each.getValue()))
                    .sorted(Trie.Completion.MOST_POPULAR_FIRST)
                    .limit(Trie.COMPLETIONS)
                    .toList();
            assertThat(trie.complete(prefix)).as(prefix).isEqualTo(expected);
        }
    }

    @Test
    void spendsNoMemoryOnWordsThatNobodyTypes() {
        var trie = new Trie();
        trie.add("a".repeat(1_000_000));
        assertThat(trie.complete("a")).isEmpty();
    }
}
