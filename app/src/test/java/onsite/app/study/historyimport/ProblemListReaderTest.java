package onsite.app.study.historyimport;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import onsite.app.TestContent;
import onsite.app.platform.problemlists.CuratedProblemList;
import onsite.app.platform.registry.PersonalList;
import onsite.app.study.historyimport.ListPlacement.Unplaced;
import onsite.exercise.Problem;
import onsite.exercise.Slug;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ProblemListReaderTest {
    private static final ProblemListReader READER = new ProblemListReader(TestContent.all());

    private static List<String> missing(ListPlacement placement) {
        return placement.toList("Mine", "", Optional.empty()).missing();
    }

    private static List<String> slugs(String text) {
        return READER.read(text).toList("Mine", text, Optional.empty()).problems();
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
        assertThat(missing(READER.read(text))).isEmpty();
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

        ListPlacement placement = READER.read(text);
        assertThat(placement.unplaced()).extracting(Unplaced::text).isEmpty();
        assertThat(missing(placement)).isEmpty();
        assertThat(slugs(text))
                .isEqualTo(entries.stream()
                        .map(entry -> entry.problem().slug().text())
                        .toList());
    }

    @Test
    void onlyANumberOrALinkShowsThatAProblemIsMissing() {
        ListPlacement placement = READER.read(
                "Two Sum\nGray Code\n2622. Cache With Time Limit\nleetcode.com/problems/cherry-pickup\nLC 3001");
        assertThat(missing(placement)).containsExactly("2622. Cache With Time Limit", "Cherry pickup", "LeetCode 3001");
        assertThat(placement.unplaced()).extracting(Unplaced::text).containsExactly("Gray Code");
    }

    @Test
    void aTypoInAShortNumberedListOnlyAffectsItsOwnLine() {
        String list = "11. Coin Change\n12. House Robbr";

        assertThat(slugs(list)).isEqualTo(slugs("Coin Change"));
        assertThat(READER.read(list).unplaced()).extracting(Unplaced::number).containsExactly(2);
    }

    @Test
    void aPositionIsNeverTakenForALeetCodeNumber() {
        ListPlacement placement = READER.read("1. Gray Code\n2. 零钱兑换\n3. Cherry Pickup");
        assertThat(placement.found()).isEmpty();
        assertThat(missing(placement)).isEmpty();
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
        ListPlacement placement = READER.read(line);
        assertThat(placement.found()).isEmpty();
        assertThat(missing(placement)).isEmpty();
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

    private static List<String> rows(String text) {
        PersonalList list = READER.read(text).toList("Mine", text, Optional.empty());
        List<String> rows = new ArrayList<>(list.problems());
        for (int i = 0; i < list.missing().size(); i++) {
            rows.add(list.details().get(i).place(), list.missing().get(i).replaceFirst("^\\d+\\. ", ""));
        }
        return rows;
    }

    /// The arguments are a number, a slug, a title and a frequency.
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        Difficulty,Title,Frequency,Acceptance Rate,Link,Topics | HARD,"%3$s",%4$d.0,0.5,https://leetcode.com/problems/%2$s,"Array, Math"
        ID,URL,Title,Difficulty,Acceptance %,Frequency % | %1$d,https://leetcode.com/problems/%2$s,"%3$s",Easy,50.1%%,%4$d.5%%
        ID,Title,Acceptance,Difficulty,Frequency,Leetcode Question Link | %1$d,"%3$s",50.1%%,Hard,0.%4$d, https://leetcode.com/problems/%2$s
        problem_link,problem_name,num_occur | https://leetcode.com/problems/%2$s/,"%3$s",%4$d
        """)
    void aFileOfCompanyQuestionsKeepsItsOrderAndItsTitles(String header, String row) {
        String text = String.join(
                "\n",
                header,
                row.formatted(146, "lru-cache", "LRU Cache", 90),
                row.formatted(2622, "cache-with-time-limit", "Cache With Time Limit", 80),
                row.formatted(1470, "shuffle-the-array", "Shuffle the Array", 70),
                row.formatted(1, "two-sum", "Two Sum", 95));

        assertThat(rows(text)).containsExactly("lru-cache", "Cache With Time Limit", "Shuffle the Array", "two-sum");
        assertThat(READER.read(text).order()).isEqualTo(FrequencyOrder.OTHER);
    }

    @Test
    void aFileThatGoesByNumberIsSortedByFrequency() {
        String text = """
        ID,Title,Frequency
        1,Two Sum,2
        134,Gas Station,2
        146,LRU Cache,9.0E+00
        200,Number of Islands,1
        2622,Cache With Time Limit,7""";

        assertThat(READER.read(text).order()).isEqualTo(FrequencyOrder.BY_NUMBER);
        assertThat(rows(text))
                .containsExactly("lru-cache", "Cache With Time Limit", "two-sum", "gas-station", "grid-islands");
    }

    @Test
    void aRenamedLinkIsFoundByItsNumberUnlessTheNumbersArePositions() {
        String table =
                "ID,Link\n%d,leetcode.com/problems/two-sum\n%d,leetcode.com/problems/lru-cache\n%d,leetcode.com/problems/old-name";

        assertThat(rows(table.formatted(1, 146, 200))).containsExactly("two-sum", "lru-cache", "grid-islands");
        assertThat(rows(table.formatted(1, 2, 3))).containsExactly("two-sum", "lru-cache", "Old name");
    }

    private static long comparisons(String line, int times) {
        var reader = new ProblemListReader(TestContent.all());
        assertThat(reader.read(line.repeat(times)).found()).isEmpty();
        return reader.comparisons();
    }

    @Test
    void anUnknownTitleIsComparedOnlyWithWordsThatBeginLikeItsOwn() {
        int problems = TestContent.all().catalog().problems().size();

        assertThat(comparisons("Quokka Zephyr Jamboree Yodel\n", 1)).isBetween(1L, (long) problems);
    }

    @Test
    @Tag("slow")
    void theWorkStopsGrowingWithTheUnknownTitles() {
        String lines = "Quokka Zephyr\n## Quokka Zephyr\n"; // two searches for the entry, and one for the heading
        long perSearch = comparisons(lines, 1) / 3;

        assertThat(comparisons(lines, Findings.SEARCHES_MAX / 3 + 100)).isEqualTo(Findings.SEARCHES_MAX * perSearch);
    }

    @ParameterizedTest
    @CsvSource(delimiterString = "=>", textBlock = """
        Title,Progress¶3Sum,Done¶LRU Cache,Not started                          => true
        Title,Tick¶3Sum,√¶LRU Cache,                                            => true
        - [x] 3Sum¶- [ ] LRU Cache                                              => true
        - [ ] 3Sum¶- [ ] LRU Cache                                              => false
        3Sum¶LRU Cache                                                          => false
        ID,Title,Acceptance,Frequency¶15,3Sum,35%,80¶146,LRU Cache,41%,72.5     => false
        """)
    void marksAreNoticed(String text, boolean expected) {
        assertThat(READER.hasMarks(text.replace('¶', '\n'))).isEqualTo(expected);
    }
}
