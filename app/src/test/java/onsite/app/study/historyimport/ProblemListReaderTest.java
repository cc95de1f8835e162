package onsite.app.study.historyimport;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import onsite.app.TestContent;
import onsite.app.platform.problemlists.CuratedProblemList;
import onsite.app.study.historyimport.ProblemListReader.Placement;
import onsite.app.study.historyimport.ProblemListReader.Unplaced;
import onsite.exercise.Problem;
import onsite.exercise.Slug;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ProblemListReaderTest {
    private static final ProblemListReader READER = new ProblemListReader(TestContent.all());

    private static List<String> slugs(String text) {
        return READER.read(text).toList("Mine", text).problems();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "200, 1, 146",
                "## Binary Search\n**Number of Islands**\n### Two Sum\n146. LRU Cache:",
                "Number of Islands\r\ntwo sum\r\nLRU Cache\r\nTwo Sum",
                "1. Number of Islands\n2. Two Sum\n3. LRU Cache",
                "## To do\n- [ ] 200. Number of Islands\n- [x] Two Sum\n## Design\n- [ ] [LRU](https://leetcode.com/problems/lru-cache/)",
                "\uFEFFID,Title,Difficulty,Done\n200,Number of Islands,Medium,no\n1,Two Sum,Easy,yes\n146,LRU Cache,Medium,",
                "- [x] 1. Number of Islands (LC #200) [Medium]\n- [ ] 2. Two Sum (LC #1) [Easy]\n- [ ] 3. LRU (LeetCode 146)",
                "1) 200\n2) 1\n3) 146",
                "1. 200 Number of Islands\n2. Two Sum (#1)\n3. #146 LRU Cache",
                "Grind 75\nWeek 1\nTrie\nGraphs: Number of Islands\nArrays & Hashing\nWeek 2: Two Sum, LRU Cache",
                "# Month\n\n## Week 1\n| Problem | Level |\n|---|---|\n| Number of Islands | Medium |\n\n## Week 2\n"
                        + "| # | Topic | Task |\n|-|-|-|\n| 1 | Array | Two Sum |\n| 2 | Array | Two Sum |\n\n- LRU Cache",
                "#,LC,Title\n1,200,Islands\n2,1,Two Sum\n3,146,LRU",
                "grid-islands\ntwo-sum\nlru-cache"
            })
    void solvedOrNotEveryProblemIsListedOnceAndInOrder(String text) {
        assertThat(slugs(text)).containsExactly("grid-islands", "two-sum", "lru-cache");
        assertThat(READER.read(text).missing()).isEmpty();
        assertThat(READER.read(text).unplaced()).isEmpty();
    }

    /// The arguments are a position, a title and a LeetCode number.
    @ParameterizedTest
    @ValueSource(
            strings = {
                "- [ ] %1$d. %2$s (LC #%3$d) [Easy] ✓",
                "%1$d. [x] **%2$s** - Medium - 25 mins",
                "%1$d\n%2$s\nEasy\n·\n15 mins",
                "%1$d\n%2$s\nHard·40 mins",
                "* [ ] [%2$s](solutions/%1$d.py) — Easy, Binary Search",
                "%1$d\t%2$s\tMedium\t30 mins",
                "### %1$d. %2$s",
                "- ✅ %3$d %2$s (20 min)"
            })
    void aWholeChecklistIsFoundInEveryLayout(String layout) {
        var index = new ProblemIndex(TestContent.all());
        List<ProblemIndex.Entry> entries = CuratedProblemList.named(
                        CuratedProblemList.of(TestContent.all()), "Grind 75")
                .orElseThrow()
                .problems()
                .reversed()
                .stream()
                .map(number -> index.numbered(number).orElseThrow())
                .toList();
        String text = IntStream.range(0, entries.size())
                .mapToObj(i -> (i % 10 == 0 ? "Week " + (i / 10 + 1) + "\n" : "")
                        + layout.formatted(
                                i + 1,
                                entries.get(i).titles().getFirst(),
                                entries.get(i).number()))
                .collect(Collectors.joining("\n"));

        Placement placement = READER.read(text);
        assertThat(placement.unplaced()).extracting(Unplaced::text).isEmpty();
        assertThat(placement.missing()).isEmpty();
        assertThat(slugs(text))
                .isEqualTo(entries.stream()
                        .map(entry -> entry.problem().slug().text())
                        .toList());
    }

    @Test
    void onlyANumberOrALinkShowsThatAProblemIsMissing() {
        Placement placement = READER.read(
                "Two Sum\nGray Code\n2622. Cache With Time Limit\nleetcode.com/problems/cherry-pickup\nLC 3001");
        assertThat(placement.missing())
                .containsExactly("2622. Cache With Time Limit", "Cherry pickup", "LeetCode 3001");
        assertThat(placement.unplaced()).extracting(Unplaced::text).containsExactly("Gray Code");
    }

    @Test
    void aPositionIsNeverTakenForALeetCodeNumber() {
        Placement placement = READER.read("1. Gray Code\n2. 零钱兑换\n3. Cherry Pickup");
        assertThat(placement.placed()).isEmpty();
        assertThat(placement.missing()).isEmpty();
        assertThat(placement.unplaced()).hasSize(3);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        Implement Trie                 | Implement Trie (Prefix Tree)
        Binary Tree Max Path Sum       | Binary Tree Maximum Path Sum
        Number of Connected Components | Number of Connected Components in an Undirected Graph
        Valid Parenthesis              | Valid Parentheses
        LCA                            | Lowest Common Ancestor of a Binary Tree
        Lowest Common Ancestor         | Lowest Common Ancestor of a Binary Tree
        Lowest Common                  | Lowest Common Ancestor of a Binary Tree
        Two Sum (sorted)               | Two Sum
        Coin Change (LC 1)             | Coin Change
        **Implement Trie**             | Implement Trie (Prefix Tree)
        leetcode.com/problems/add-and-search-word-data-structure-design | Design Add and Search Words Data Structure
        """)
    void aDoubtfulLineGetsSuggestionsAndNoMatch(String line, String suggestion) {
        Placement placement = READER.read(line);
        assertThat(placement.placed()).isEmpty();
        assertThat(placement.missing()).isEmpty();
        assertThat(placement.unplaced().getFirst().nearest())
                .extracting(Problem::name)
                .contains(suggestion);
    }

    @Test
    void aChoiceSettlesARowAndKeepsItsPlace() {
        String table = "Title,Level\nTwo Sum,Easy\nIslands,Medium\nLRU Cache,Medium";
        int line = READER.read(table).unplaced().getFirst().number();
        String chosen = ProblemListReader.choose(table, line, new Slug("grid-islands"));
        assertThat(slugs(chosen)).containsExactly("two-sum", "grid-islands", "lru-cache");
        assertThat(READER.read(chosen).unplaced()).isEmpty();
    }

    @Test
    void everyProblemIsFoundByItsOwnName() {
        for (Problem problem : TestContent.all().catalog().problems().values()) {
            assertThat(slugs(problem.name()))
                    .as(problem.name())
                    .containsExactly(problem.slug().text());
        }
    }

    @Test
    void sequelsInDigitsAndCommonAbbreviationsAreUnderstood() {
        assertThat(slugs("basic calculator 2\nLCA of a binary tree\nvalidate bst"))
                .hasSize(3)
                .isEqualTo(slugs("227, 236, 98"));
    }
}
