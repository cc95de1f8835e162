package onsite.migrations.rounds;

import java.util.List;
import java.util.Locale;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import onsite.exercise.ComplexityClass;
import onsite.exercise.interview.RoundType;
import onsite.migrations.rounds.OldItem.Approach;

/// The word list that scored an approach before format 226.
final class ApproachWords {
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
    private static final Pattern BIG_O = Pattern.compile("\\bo\\(([^)]*)\\)");
    private static final int LIST_MIN = 4;

    private final String text;

    ApproachWords(String text) {
        this.text = text.toLowerCase(Locale.ROOT);
    }

    /// Whether an approach counted for the points. From format 226 on, any words did.
    static boolean isClear(OldRound round, OldItem item, Approach approach) {
        return round.hasReaders() ? !approach.text().isBlank() : isClear(item.type(), approach, item.approaches);
    }

    /// In a debugging round, any sentence did. A later one didn't have to name the
    /// technique again.
    private static boolean isClear(RoundType type, Approach approach, List<Approach> all) {
        var words = new ApproachWords(approach.text());
        boolean goesOn = !words.isList()
                && (words.isSentence() || words.hasComplexity())
                && all.stream().anyMatch(each -> each.seq() < approach.seq() && standsAlone(type, each));
        return standsAlone(type, approach) || (goesOn && !approach.offTopic());
    }

    private static boolean standsAlone(RoundType type, Approach approach) {
        var words = new ApproachWords(approach.text());
        return !approach.offTopic() && (words.namesTechnique() || (type == RoundType.DEBUGGING && words.isSentence()));
    }

    boolean namesTechnique() {
        return TECHNIQUE.matcher(text).find() && !isList();
    }

    private boolean isSentence() {
        return distinct(WORD) > LIST_MIN;
    }

    private boolean isList() {
        long named = TECHNIQUE.matcher(text).results().count();
        long others =
                WORD.matcher(TECHNIQUE.matcher(text).replaceAll(" ")).results().count();
        return distinct(TECHNIQUE) >= LIST_MIN && 2 * others < named;
    }

    private boolean hasComplexity() {
        return BIG_O.matcher(text.replace("²", "^2").replace("³", "^3"))
                .results()
                .findFirst()
                .flatMap(match -> ComplexityClass.of(match.group(1)))
                .isPresent();
    }

    private long distinct(Pattern pattern) {
        return pattern.matcher(text)
                .results()
                .map(MatchResult::group)
                .distinct()
                .count();
    }
}
