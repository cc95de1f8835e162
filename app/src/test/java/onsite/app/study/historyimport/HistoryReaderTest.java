package onsite.app.study.historyimport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;
import onsite.app.TestContent;
import onsite.app.platform.registry.CustomExercise;
import onsite.app.study.importpreview.ImportAnswers;
import onsite.catalog.snapshot.LoadedContent;
import onsite.exercise.Difficulty;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HistoryReaderTest {
    private static final ZonedDateTime NOW = ZonedDateTime.parse("2026-06-01T09:00:00Z");
    private static final LoadedContent CONTENT = TestContent.all();
    private static final HistoryReader READER = new HistoryReader(CONTENT, _ -> true, NOW);
    private static final String TWO_SUM = "class Solution:\n    def twoSum(self, nums, target): return []";

    @TempDir
    private Path folder;

    private final Map<String, String> given = new HashMap<>();
    private HistoryReader.History history = new HistoryReader.History(List.of(), List.of(), new Findings(false));

    /// The solves with their dates, then the keys of the open questions.
    private List<String> read(String list, SolutionFolder files) {
        var answers = new ImportAnswers(given);
        history = READER.read(list, files, answers);
        return Stream.concat(
                        history.solves().stream()
                                .map(solve -> solve.problem().name()
                                        + solve.day().map(day -> " @" + day).orElse("")),
                        answers.open().stream().map(question -> question.key() + "?"))
                .toList();
    }

    private List<String> read(String list) {
        return read(list, SolutionFolder.EMPTY);
    }

    private List<String> read(Map<String, String> files) {
        return read("", new SolutionFolder(files, Set.of(), Map.of()));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        1-two-sum/2024-03-05 14.30.00 - Accepted - runtime 5 ms - memory 1 MB.py | Two Sum @2024-03-05
        1-two-sum/2024-03-05 14.30.00 - Wrong Answer - runtime NA - memory NA.py |
        1-two-sum/2031-03-05 14.30.00 - Accepted.py                              | Two Sum
        two-sum/two-sum.java                                                     | Two Sum
        LeetCode/Easy/0001-two-sum/0001-two-sum-03-05-2024-14-30-00.cpp          | Two Sum @2024-03-05
        problems/two_sum/solution.rs                                             | Two Sum
        0001-two-sum/2.py                                                        | Two Sum
        editor/en/[1]Two Sum.java                                                | Two Sum
        editor/en/TwoSum.java                                                    | Two Sum
        01-arrays/0001-hashing.ts                                                | Two Sum
        1.两数之和.py                                                             | Two Sum
        0739-some-other-problem/solution.py                                      | Some other problem
        0146-3-0001-two-sum/solution.py                                          | Two Sum
        0999-two-sum/solution.py                                                 | Two Sum
        0089-gray-code/solution.py                                               | 89. Gray code
        2-keys-keyboard/2-keys-keyboard.py                                       | ?
        20-two-sum.py                                                            | ?
        20.py                                                                    | ?
        TwoSum2.java                                                             | ?
        Data Structures & Algorithms/two-integer-sum/submission-0.py             | Two Sum
        Data Structures & Algorithms/duplicate-integer/submission-0.js           | Contains Duplicate
        Python For Beginners/python-hello-world/submission-0.py                  |
        problems/candy/solution.js                                               | Candy
        problems/pascal's_triangle_ii/solution.js                                | Pascal's triangle ii
        1. Two Sum/python/main.py                                                | Two Sum
        _1TwoSum.java                                                            | Two Sum
        3Sum.java                                                                | ?
        01 Matrix.py                                                             | ?
        Binary Search/FloorOfRoot.java                                           |
        BalancedBrackets.java                                                    |
        mine/Two Sum - GFG/two-sum.cpp                                           |
        two_sum_test.go                                                          |
        01-arrays/helper.py                                                      |
        src/dp.py                                                                |
        """)
    void aPathNamesItsProblemOrIsAQuestionOrHasACause(String path, @Nullable String expected) {
        assertThat(read(Map.of(path, TWO_SUM)))
                .isEqualTo(Stream.ofNullable("?".equals(expected) ? path + "?" : expected)
                        .toList());
        assertThat(history.losses()).hasSize(expected == null ? 1 : 0);
    }

    @Test
    void pluginsSubmitOnlyTheirRegionAndStatementsGiveTheDifficulty() {
        read(Map.of(
                "a.py",
                "# @lc app=leetcode id=1 lang=python3\n# @lc code=start\ninside\n# @lc code=end\nmain()",
                "cherry-pickup/cherry-pickup.py",
                "code",
                "cherry-pickup/README.md",
                "<h2>741. Cherry Pickup</h2><h3>Hard</h3>"));

        assertThat(history.solves().getFirst().code().orElseThrow().files()).containsValue("\n\ninside\n\n\n");
        CustomExercise other = HistoryImport.exercise(history.solves().getLast(), NOW.toInstant());
        assertThat(other.difficulty()).isEqualTo(Difficulty.HARD);
        assertThat(other.link()).isEqualTo("https://leetcode.com/problems/cherry-pickup/");
    }

    @Test
    void theTenthSubmissionIsNewerThanTheNinth() {
        read(Map.of("coin-change/submission-9.py", "ninth", "coin-change/submission-10.py", "tenth"));
        assertThat(history.solves().getFirst().code().orElseThrow().files()).containsValue("tenth");
    }

    @Test
    void aHandMadeFolderIsReadInAnyEncodingAndEverySkipHasItsCause() throws Exception {
        Files.writeString(folder.resolve("SingleNumber.java"), "int singleNumber();", StandardCharsets.UTF_16);
        Files.writeString(folder.resolve("MaxDepth.java"), "int maxDepth(TreeNode root);");
        Files.writeString(folder.resolve("TwoSum.py"), "x".repeat(210_000));
        Files.writeString(folder.resolve("CoinChange.py"), "class Solution:\n    def coinChange(self):\n        pass");

        assertThat(read("", SolutionFolderReader.read(folder)))
                .containsExactly("Maximum Depth of Binary Tree", "Single Number", "Two Sum");
        assertThat(history.solves().get(1).code().orElseThrow().files()).containsValue("int singleNumber();");
        assertThat(history.solves().getLast().whyUnjudged()).contains("larger than 100 KB");
        assertThat(history.losses())
                .singleElement()
                .asString()
                .endsWith("CoinChange.py: it has only comments or starter code");
    }

    @Test
    void aFileWhoseCodeDoesNotConfirmItsTitleIsAQuestion() throws Exception {
        Files.writeString(folder.resolve("ValidPalindrome.java"), "boolean validPalindrome(String s);");

        assertThat(read("", SolutionFolderReader.read(folder)))
                .singleElement()
                .asString()
                .endsWith("ValidPalindrome.java?");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        LongestPalindrome.java   | LeetCode #5                       | longestPalindrome | ?
        LongestPalindrome.java   | mine                              | longestPalindrome | ?
        LongestPalindrome.java   | LeetCode #409                     | longestPalindrome | Longest Palindrome
        Coins.java               | LeetCode #322 (Medium)            | coinChange        | Coin Change
        Coins.java               | LeetCode #1                       | coinChange        | ?
        CoinChange.java          | LC 3001                           | coinChange        | ?
        CoinChange.java          | Similar to LeetCode 518           | coinChange        | Coin Change
        MyCoinChange.java        | LC 3220                           | coinChange        | ?
        Gray.java                | LeetCode 89                       | grayCode          | 89. Gray
        MaxProduct.java          | mine                              | maxProduct        | ?
        merge_sort.cpp           | mine                              | merge             | ?
        Coin.java                | leetcode.com/problems/coin-change | twoSum            | ?
        Coin.java                | leetcode.com/problems/coin-change | coinChange        | Coin Change
        Week330.java             | mine                              | first             |
        BiweeklyContest99.java   | mine                              | first             |
        a07_DP_coinChange.java   | mine                              | coinChange1       | Coin Change
        a07_DP_coinChange.java   | mine                              | twoSum            | ?
        454. 4Sum II/4Sum II.cpp | mine                              | fourSumCount      | 454. 4Sum II
        322. Coin Change/Dp.java | mine                              | coinChange        | Coin Change
        """)
    void aFilesNameCommentAndCodeHaveToAgree(String path, String comment, String function, @Nullable String expected) {
        String code = "// " + comment + "\nclass Solution { int " + function + "(); }";
        assertThat(read(Map.of(path, code)))
                .isEqualTo(Stream.ofNullable("?".equals(expected) ? path + "?" : expected)
                        .toList());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        lca.cpp            | int lowestCommonAncestor(TreeNode<int> *root, int a, int b) {  | ?
        LcaOfBinaryTree.cc | int lowestCommonAncestor(TreeNode *root, int a, int b) {       | ?
        CoinChange.java    | long coinChange(int[] coins, int n, int sum) {                 | ?
        CoinChange.java    | int coinChange(int sum, int[] coins) {                         | ?
        TwoSum.py          | def two_sum(root: TreeNode, k: int):                           | ?
        TwoSum.js          | var twoSum = function(nums) {                                  | ?
        CoinChange.py      | def coinChange(self, coins: List[int], amount, memo={}):       | Coin Change
        CoinChange.go      | func coinChange(coins []int, amount int) int {                 | Coin Change
        CoinChange.c       | int coinChange(int* coins, int coinsSize, int amount) {        | Coin Change
        CoinChange.rs      | pub fn coin_change(coins: Vec<i32>, amount: i32) -> i32 {      | Coin Change
        """)
    void aNameAloneDoesNotCountIfTheParametersDiffer(String path, String declaration, String expected) {
        assertThat(read(Map.of(path, declaration + "\n    return 0;")))
                .containsExactly(expected.equals("?") ? path + "?" : expected);
    }

    @Test
    void theParametersOfEveryMainSolutionFit() throws Exception {
        List<String> misfits = new ArrayList<>();
        for (ProblemIndex.Entry entry : new ProblemIndex(CONTENT).all().toList()) {
            for (String name : List.of("Solution.java", "solution.py", "solution.go", "solution.cpp", "solution.ts")) {
                Path file = entry.problem().directory().resolve("submissions/accepted/" + name);
                if (Files.exists(file) && !ParameterCheck.fits(Files.readString(file), entry)) {
                    misfits.add(entry.problem().slug().text() + "/" + name);
                }
            }
        }
        assertThat(misfits).isEmpty();
    }

    @Test
    void aTitleMayFollowAPositionAndATopic() {
        assertThat(read(Map.of("02-AH-TwoSum.py", TWO_SUM, "03-DP-CoinChange.java", "int coinChange();")))
                .containsExactly("Two Sum", "Coin Change");
    }

    @Test
    void aFileWithAnUnknownExtensionIsReported() throws Exception {
        for (String name : List.of("TwoSumjava", "175.mysql", "1.txt", "LICENSE", ".gitignore", "tree.png")) {
            Files.writeString(folder.resolve(name), TWO_SUM);
        }
        assertThat(read("", SolutionFolderReader.read(folder))).isEmpty();
        assertThat(history.losses()).hasSize(3).allMatch(loss -> loss.contains("extension"));
    }

    @Test
    void aTitleMayBeginWithADigit() {
        assertThat(read(Map.of(
                        "3Sum.java", "List<List<Integer>> threeSum();", "01 Matrix.java", "int[][] updateMatrix();")))
                .containsExactlyInAnyOrder("3Sum", "01 Matrix");
    }

    /// `¶` is a line break.
    @ParameterizedTest
    @CsvSource(delimiterString = "=>", textBlock = """
        146\tLRU Cache\tDone¶322\tCoin Change\tTo do                       => LRU Cache
        146\tLRU Cache\tDone¶322\tCoin Change\tRevisit                     => LRU Cache; status revisit?
        1. LRU Cache¶2. Coin Change¶4. Rotated Array                       => LRU Cache; Coin Change; line 3?
        1. LRU Cache¶2. Coin Change¶4. Gray Code                           => LRU Cache; Coin Change; Gray Code
        4. Rotate String                                                    => line 1?
        - [x] 1. Coin Change (LC #322) [Medium]¶- [ ] 2. Word Ladder (LC #127) => Coin Change
        1. Coin Change [Medium]¶2. Binary Tree Max Path Sum                => Coin Change; line 2?
        Title,Date¶Valid Parenthesis,2026-03-04                            => line 2?
        2. Two Sum                                                         => line 1?
        Number,Title,Date¶322,Coin Change,2026-03-04                       => Coin Change @2026-03-04
        Title,Date solved¶Coin Change,2026-03-04¶Two Sum,                  => Coin Change @2026-03-04; no date?
        Title,Premium¶Coin Change,no¶Two Sum,yes                           => column Premium?
        146 04/03/2026¶322 24/03/2026                                      => LRU Cache @2026-03-04; Coin Change @2026-03-24
        146 04/03/2026                                                     => dates?
        https://leetcode.com/problems/combination-sum/                     => Combination Sum
        - [x] Two Sum¶- [ ] Coin Change¶LRU Cache - to do¶70 todo          => Two Sum
        1. Two Sum, 146. LRU Cache¶322. Coin Change (couldn't solve)       => Two Sum; LRU Cache; note 2?
        Done:¶Two Sum¶Still to do:¶3Sum                                    => Two Sum; status still to do?
        Two Sum ✅¶3Sum                                                     => Two Sum; no status?
        - [-] Coin Change                                                  => status [-]?
        LRU Cache March 2026                                               => line 1?
        Notes:¶## 2026-02-14¶Day 2: LC 1, lc146                            => Two Sum @2026-02-14; LRU Cache @2026-02-14
        Name;First solved;Last solved¶Two Sum;2026-01-02;2026-03-04        => Two Sum @2026-03-04
        Number;Title¶1.480;Running Sum                                     => 1480. Running Sum
        Done:¶Two Sum¶## To do¶### Arrays¶Coin Change                      => Two Sum
        1. Two Sum¶55.1%¶Easy¶Week 12                                      => Two Sum
        2025.12.12¶146. LRU Cache¶Med.¶Accepted¶11¶2025.11.03¶200. Number of Islands¶Med.¶Wrong Answer¶15 => LRU Cache @2025-12-12
        """)
    void aListMeansWhatItSays(String list, String expected) {
        assertThat(String.join("; ", read(list.replace('¶', '\n')))).isEqualTo(expected);
    }

    /// `¶` is a line break. LRU Cache is never solved.
    @ParameterizedTest
    @CsvSource(delimiterString = "=>", textBlock = """
        Title,Level,Done (1/0)¶3Sum,Medium,1¶LRU Cache,Medium,0            => 3Sum
        Title,Time,Pass/Fail¶3Sum,20,Pass¶LRU Cache,45,Fail                => 3Sum
        Title,How it went¶3Sum,solved¶LRU Cache,gave up                    => 3Sum
        Title,Completed¶3Sum,TRUE¶LRU Cache,FALSE                          => 3Sum
        Title,Solved¶3Sum,√¶LRU Cache,✗¶Coin Change,                       => 3Sum
        Title,Done¶3Sum,x¶LRU Cache,                                       => 3Sum
        Task,Solved¶3Sum,1¶LRU Cache,0                                     => 3Sum
        Title,Done¶3Sum,✓¶LRU Cache,x                                      => 3Sum; status x?
        Title,Result¶3Sum,O¶LRU Cache,X                                    => status o?; status x?
        Title,Status¶3Sum,2¶Two Sum,1¶LRU Cache,0                          => status 2?; status 1?
        Title,Status,Outcome¶3Sum,Done,Pass¶LRU Cache,Done,Fail            => 3Sum; status done / fail?
        Title,Tick¶3Sum,√¶LRU Cache,                                       => column Tick?
        Title,Me¶3Sum,🙂¶LRU Cache,🙁                                      => column Me?
        Title,Tries¶3Sum,2¶LRU Cache,0¶Two Sum,1¶Coin Change,4             => column Tries?
        Title,Cracked on¶3Sum,2026-01-05¶LRU Cache,                        => column Cracked on?
        Title,Status,Klaar¶3Sum,Done,wel¶LRU Cache,Done,niet               => column Klaar?
        Zadanie;Stan¶3Sum;gotowe¶LRU Cache;jeszcze nie                     => column Stan?
        3Sum,1¶LRU Cache,0                                                 => column 2?
        LRU Cache\t¶3Sum\t1                                                => column 2?
        leetcode.com/problems/3sum\tgut¶leetcode.com/problems/lru-cache\tmies => column 2?
        Later,Finished¶LRU Cache,3Sum                                      => 3Sum; status later?
        3001. Some Puzzle - pass¶3002. Other Puzzle - fail                 => 3001. Some Puzzle
        Title,Notes¶3Sum,sort first¶LRU Cache,didn't finish                => 3Sum; note 3?
        Title,Level¶✅ 3Sum,Medium¶❌ LRU Cache,Medium                      => 3Sum
        Title,Level¶Solved,¶3Sum,Medium¶To do,¶LRU Cache,Medium            => 3Sum
        15. 3Sum √¶146. LRU Cache ×                                        => 3Sum
        15. 3Sum - pass¶146. LRU Cache - fail                              => 3Sum
        15. 3Sum 1¶146. LRU Cache 0                                        => 3Sum
        🟢 3Sum¶🔴 LRU Cache                                               => status 🟢?; status 🔴?
        ~~3Sum~~¶LRU Cache                                                 => status ~~?; no status?
        15. 3Sum¶146. LRU Cache (sen)¶322. Coin Change (sen)               => no status?; status sen?
        Title,Topic,Language,Minutes¶3Sum,Arrays,Go,20¶Two Sum,Arrays,Go,20 => 3Sum; Two Sum
        15. 3Sum 66 ℃, 84 ㎡, № 63¶Two Sum                                  => 3Sum; Two Sum
        Title,Done,Premium¶3Sum,yes,no¶LRU Cache,no,yes                    => 3Sum
        """)
    void aMarkMeansWhatItSaysOrIsAQuestion(String list, String expected) {
        assertThat(String.join("; ", read(list.replace('¶', '\n')))).isEqualTo(expected);
    }

    @Test
    void anUnclearColumnIsReadOnceItsMarksAreExplained() {
        String table = "Zadanie;Stan\n3Sum;gotowe\nLRU Cache;jeszcze nie\nTwo Sum;";
        given.put("column Stan", "status");
        assertThat(read(table)).containsExactly("status gotowe?", "status jeszcze nie?");

        given.putAll(Map.of("status gotowe", "solved", "status jeszcze nie", "unsolved"));
        assertThat(read(table)).containsExactly("3Sum");
    }

    @ParameterizedTest
    @CsvSource(delimiterString = "=>", textBlock = """
        No,Employer,Title,Status¶20,Hooli,Platform Lead,Accepted           => ''
        20,Hooli,Web Developer,Accepted¶21,Initech,QA Engineer,Applied     => ''
        Nr,Firma,Status¶20,Hooli,Accepted¶33,Initech,Accepted              => column Nr?; column Firma?
        ID,Done¶1,yes¶2,yes¶3,yes                                          => column ID?
        No,Title,Done¶1,Coin Change,yes¶2,3Sum,yes¶3,,yes                  => Coin Change; 3Sum
        LC,Done¶1,yes¶15,yes                                               => Two Sum; 3Sum
        """)
    void aRowNumberIsNoProblemNumber(String list, String expected) {
        assertThat(String.join("; ", read(list.replace('¶', '\n')))).isEqualTo(expected);
    }

    @Test
    @Tag("slow")
    void titlesBeyondTheLimitOnSearchesAreLeftOutAndNotGuessed() {
        String table = "Title,Done\n" + "Qq Zz,yes\n".repeat(Findings.SEARCHES_MAX) + "Valid Parenthesis,yes\n3Sum,yes";

        assertThat(read(table)).containsExactly("Qq Zz", "3Sum");
        assertThat(history.losses()).singleElement().asString().contains("Valid Parenthesis", "too many titles");
    }

    @Test
    void answersSettleQuestions() {
        given.putAll(Map.of("line 1", "other", "line 2", "1", "dates", "dmy"));
        assertThat(read("4. Rotate String\n2. Two Sum 04/03/2026"))
                .containsExactly("Rotate String", "Two Sum @2026-03-04");
    }

    @Test
    void aListGoesOnAfterJunk() {
        given.put("no status", "solved");
        assertThat(read("""
        #1, 3007 - 3008
        my notes
        146. LRU Cache\t55.1%\tEasy\tMar 5, 2024
        - [x] https://leetcode.com/problems/coin-change/description/ (2024-03-06)
        1 2031-01-01
        2 things to do
        """))
                .containsExactly(
                        "Two Sum",
                        "LeetCode 3007",
                        "LeetCode 3008",
                        "LRU Cache @2024-03-05",
                        "Coin Change @2024-03-06");
        assertThat(history.losses()).hasSize(3).contains("line 5, \"1\": Use a date between 2010 and today.");
    }

    @Test
    void theLimitHoldsForRangesAndLinksAlike() {
        assertThatThrownBy(() -> read("1-9999 1-9999")).hasMessageContaining("10,000");
        assertThatThrownBy(() -> read("leetcode.com/problems/a\n".repeat(30_000)))
                .hasMessageContaining("10,000");
    }

    @Test
    void everyNeetCodeSlugIsOneOfOurProblems() throws Exception {
        List<String> links = Files.readAllLines(CONTENT.root().resolve("neetcode.yaml")).stream()
                .filter(line -> line.startsWith("-"))
                .map(line -> line.replaceFirst(".*slug: (.*),.*", "neetcode.io/problems/$1"))
                .toList();
        read(String.join("\n", links));
        assertThat(history.solves())
                .isNotEmpty()
                .hasSameSizeAs(links)
                .allMatch(solve -> solve.problem().isOurs());
    }

    @Test
    void everySpellingOfAProblemFindsItAndItsDate() {
        var random = new Random(1);
        new ProblemIndex(CONTENT).all().forEach(entry -> {
            LocalDate day = NOW.toLocalDate().minusDays(random.nextInt(3000));
            String expected = entry.problem().name() + " @" + day;
            String padded = "0".repeat(random.nextInt(3)) + entry.number();
            String title = entry.titles().getFirst();
            String file = padded + "." + title.toLowerCase(Locale.ROOT).replaceAll("\\W+", "-") + ".go";
            String table = "My list\n\nID¦Problem¦Done?¦Date\n%s¦\"%s\"¦yes¦%s\n3001¦Later¦no¦\n"
                    .formatted(padded, title, day)
                    .replace('¦', ",;\t|".charAt(random.nextInt(4)));
            for (String list : List.of(
                    padded + List.of(" ", "\t", ", ", " - ").get(random.nextInt(4)) + day,
                    day + " " + entry.label(),
                    title + " " + day,
                    table)) {
                assertThat(read(list)).as(list).containsExactly(expected);
            }
            assertThat(read("", new SolutionFolder(Map.of(file, "code"), Set.of(), Map.of(file, day.toString()))))
                    .as(file)
                    .containsExactly(expected);
        });
    }

    @Test
    @Tag("slow")
    void anyTextGivesValidExercisesAndNoFutureDates() {
        List<String> parts = List.of(
                "1",
                "07",
                "999",
                "-",
                "_",
                ".",
                "/",
                " ",
                "[",
                "]",
                "two-sum",
                "solution",
                "😀",
                "\t",
                "\n",
                "\"",
                "Done",
                "ID,Title\n",
                "2024-02-30",
                "2031-01-01",
                "2020-01-01",
                "x".repeat(150),
                "\u001b",
                "\uFEFF",
                "leetcode.com/problems/");
        var random = new Random(2);
        for (int i = 0; i < 3000; i++) {
            String text = String.join(
                    "",
                    random.ints(1 + random.nextInt(6), 0, parts.size())
                            .mapToObj(parts::get)
                            .toList());
            read(
                    text,
                    new SolutionFolder(
                            Map.of(text + ".py", parts.get(random.nextInt(parts.size()))), Set.of(), Map.of()));
            for (Solve solve : history.solves()) {
                assertThat(solve.day().orElse(LocalDate.MIN)).as(text).isBeforeOrEqualTo(NOW.toLocalDate());
                var _ = HistoryImport.exercise(solve, NOW.toInstant());
            }
        }
    }

    @Test
    void datesComeFromSmallCommitsAndTheRepositoryRunsNothing() throws Exception {
        git("init");
        Files.writeString(folder.resolve("1.two-sum.py"), "code");
        git("add", ".");
        git("commit", "-m", "One", "--date", "2024-03-05T12:00:00Z");
        for (int number = 3000; number < 3030; number++) {
            Files.writeString(folder.resolve(number + ".py"), "code");
        }
        git("add", ".");
        git("commit", "-m", "Many", "--date", "2025-03-05T12:00:00Z");
        for (String key : List.of("core.fsmonitor", "core.pager", "diff.external", "gpg.program")) {
            git("config", key, "touch ran;");
        }
        git("config", "log.showSignature", "true");
        Files.createSymbolicLink(folder.resolve("loop"), folder);
        Files.writeString(Files.createDirectory(folder.resolve("node_modules")).resolve("2.js"), "code");
        Files.write(folder.resolve("20.py"), new byte[] {1, 0, 0, 2});

        assertThat(read("", SolutionFolderReader.read(folder)))
                .hasSize(31)
                .startsWith("Two Sum @2024-03-05", "LeetCode 3000");
        assertThat(folder.resolve("ran")).doesNotExist();
    }

    private void git(String... words) throws Exception {
        List<String> command = new ArrayList<>(
                List.of("git", "-c", "user.name=A", "-c", "user.email=a@example.org", "-c", "commit.gpgSign=false"));
        command.addAll(List.of(words));
        assertThat(new ProcessBuilder(command)
                        .directory(folder.toFile())
                        .start()
                        .waitFor())
                .isZero();
    }

    @Test
    void aCopiedStatementIsNoSolutionAndAHintIsOnlyAQuestion() {
        assertThat(read(Map.of(
                        "134. Gas Station.py",
                        "\"\"\"\nThere are n stations.\n\"\"\"",
                        "RemoveElements.java",
                        "int removeElements(int[] a);",
                        "mergeTwoSortedLinkedLists/Mine.java",
                        "ListNode mergeTwoLists();")))
                .containsExactly("RemoveElements.java?", "mergeTwoSortedLinkedLists/Mine.java?");
    }
}
