package onsite.coach.mock;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import onsite.exercise.ComplexityClass;

/// Keyword analysis of a candidate's description of their approach. It can't tell whether the approach works, only
/// whether the text names a technique or a step.
public record ApproachKeywordAnalysis(String text) {
    private static final Pattern TECHNIQUE = Pattern.compile("\\b(?:" + """
                            array|single pass|one pass|brute.?force|(?:every|each|all) pair|loop|iterat|simulat
                            hash ?(?:map|table|set)?|map\\b|dict|a set\\b|set of|counter|frequenc|seen|look ?up
                            (?:two )?pointer|both ends|left and right|fast and slow|slow and fast
                            (?:sliding )?window|prefix|running (?:sum|total|max|min)|kadane
                            sort|binary search|bisect|halve|quickselect|merge|bucket|radix|partition
                            stack|(?:priority )?queue|deque|heap|linked list|dummy|monotonic|ring buffer
                            recurs|divide and conquer|backtrack|permutation|subset|memo|cache
                            dynamic programming|dp\\b|table|knapsack|greed
                            tree|trie\\b|dfs|bfs|depth.first|breadth.first|level by level|inorder|preorder
                            postorder|travers|graph|topological|union.find|disjoint|dijkstra|bellman|floyd
                            flood|shortest path|spanning|(?<!a )bits?\\b|bitwise|xor|mask|shift|carr[yi]|modulo|gcd|sieve
                            prime|formula|matrix|interval|sweep|reservoir|fenwick|kmp|suffix|expand|search|flag
                            compar|try (?:each|every|all|both)|go through|walk|visit|follow|scan
                            start (?:with|at|from)|left to right|column by column|one by one|remember|store
                            keep (?:the|a|two|three|track)|track|add up|append|remove|replace|swap|skip|split
                            reverse|rotate|transpose|divide|subtract|multiply|generate|build|count|so far
                            for (?:each|every)\
                            """.replace('\n', '|') + ")\\w*");
    private static final Pattern WORD = Pattern.compile("\\p{L}+");
    private static final Pattern STEM = Pattern.compile("\\b[a-z]{4}");
    private static final Pattern BIG_O = Pattern.compile("\\bo\\(([^)]*)\\)");
    private static final Pattern PAIRS = Pattern.compile("nested (?:for )?loop|two (?:for )?loops|(?:every|all) pair");
    private static final Pattern SORTING = Pattern.compile("\\bsort (?:the|it|them|by|all|first)\\b");

    /// Matches signs that the candidate goes on to reject or improve a slow approach.
    private static final Pattern MORE =
            Pattern.compile("\\b(?:instead|better|but|avoid|rather|without|would|could|not?|don.t|faster"
                    + "|bucket|counting|radix|topological|each|map|hash|pointers?)");

    /// Prefixes of words that people use to talk about code, but editorials don't.
    private static final Set<String> CASUAL = new ApproachKeywordAnalysis("""
                            basically gonna wanna kinda yeah okay stuff chuck stash toss dump grab shove
                            thru utilize vals nums elems curr prev temp func honestly obviously probably
                            maybe guess think idea pretty really actually hopefully anyway alright sorry
                            """).stems();

    private static final int LIST_MIN = 4;
    private static final int FOREIGN_MIN = 4;

    public ApproachKeywordAnalysis {
        text = text.toLowerCase(Locale.ROOT);
    }

    public boolean isClear() {
        return !techniques().isEmpty() && !isList();
    }

    /// Whether the text has enough distinct words to be meaningful.
    public boolean isSentence() {
        return WORD.matcher(text).results().map(MatchResult::group).distinct().count() > LIST_MIN;
    }

    /// Whether the text only lists techniques, without saying how to use them.
    public boolean isList() {
        long named = TECHNIQUE.matcher(text).results().count();
        long others =
                WORD.matcher(TECHNIQUE.matcher(text).replaceAll(" ")).results().count();
        return techniques().size() >= LIST_MIN && 2 * others < named;
    }

    /// The first time complexity that it spells out, such as `O(n log n)`.
    public Optional<ComplexityClass> time() {
        return BIG_O.matcher(text.replace("²", "^2").replace("³", "^3"))
                .results()
                .findFirst()
                .flatMap(match -> ComplexityClass.of(match.group(1)));
    }

    /// Whether much of it has nothing to do with programming.
    ///
    /// @param known the [#stems] of texts about many problems
    public boolean isOffTopic(Set<String> known) {
        Set<String> own = stems();
        long foreign = own.stream()
                .filter(stem -> !known.contains(stem) && !CASUAL.contains(stem))
                .count();
        return foreign >= FOREIGN_MIN && 4 * foreign > own.size();
    }

    /// The first four letters of each word that has at least four, so that endings and most typos don't matter.
    public Set<String> stems() {
        return STEM.matcher(text).results().map(MatchResult::group).collect(Collectors.toSet());
    }

    /// A lower bound on the time complexity, if these words imply one.
    public Optional<ComplexityClass> atLeast() {
        if (MORE.matcher(text).find()) {
            return Optional.empty();
        }
        return PAIRS.matcher(text).find()
                ? Optional.of(ComplexityClass.QUADRATIC)
                : Optional.of(ComplexityClass.LINEARITHMIC)
                        .filter(_ -> SORTING.matcher(text).find());
    }

    private List<String> techniques() {
        return TECHNIQUE
                .matcher(text)
                .results()
                .map(MatchResult::group)
                .distinct()
                .toList();
    }
}
