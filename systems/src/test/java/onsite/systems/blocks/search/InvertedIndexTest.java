package onsite.systems.blocks.search;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class InvertedIndexTest {
    private final InvertedIndex index = new InvertedIndex();

    @Test
    void findsPhrasesOnlyWhereTheWordsFollowEachOther() {
        put("tree", "A binary search tree is a tree for binary search.");
        put("mixed", "Search a binary tree.");
        put("plain", "A tree.");
        assertThat(find("\"binary search\"")).containsExactly("tree");
        assertThat(find("\"binary search tree\"")).containsExactly("tree");
        assertThat(find("\"search binary\"")).isEmpty();
        assertThat(find("\"binary search\" plain tree")).containsExactly("tree", "plain", "mixed");
        assertThat(find("BINARY")).containsExactly("mixed", "tree");
        assertThat(find("\"\" ?!")).isEmpty();
    }

    @Test
    void aNewVersionReplacesTheOldOne() {
        put("stays", "apple");
        for (int i = 0; i < 5_000; i++) {
            put("changes", i % 2 == 0 ? "banana apple" : "cherry");
        }
        assertThat(find("apple")).containsExactly("stays");
        assertThat(find("cherry")).containsExactly("changes");
        assertThat(find("banana")).isEmpty();
        assertThat(index.statistics(List.of()).documents())
                .as("old versions don't pile up")
                .isLessThan(1_100);
    }

    @Test
    void keepsTheBestAndCountsTheRest() {
        IntStream.range(0, 500).forEach(i -> put("" + i, "word " + "filler ".repeat(i % 250)));
        var matches = search("word", 3);
        assertThat(matches.total()).isEqualTo(500);
        assertThat(matches.hits().stream().map(InvertedIndex.Hit::id)).containsExactly("0", "250", "1");
    }

    private void put(String id, String text) {
        index.put(id, Tokenizer.of(text));
    }

    private List<String> find(String query) {
        return search(query, 10).hits().stream().map(InvertedIndex.Hit::id).toList();
    }

    private InvertedIndex.Matches search(String text, int limit) {
        Query query = Query.parse(text);
        return index.search(query, index.statistics(query.words()), limit);
    }

    @Test
    void splitsTextsOfAnyShape() {
        assertThat(Tokenizer.of("Don't use java.util's maps"))
                .containsExactly("don't", "use", "java", "util's", "maps");
        assertThat(Tokenizer.of("a" + "'a".repeat(400_000))).hasSize(1);
    }
}
