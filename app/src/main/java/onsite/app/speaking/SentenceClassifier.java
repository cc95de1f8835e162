package onsite.app.speaking;

import java.util.Locale;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/// Classifies a spoken sentence by keywords: question, approach, complexity, and so on. It can't tell whether the
/// sentence is correct.
///
/// Speech is looser than a typed approach: people repeat the problem, ask, and think aloud. So a single word such as
/// "array" or "sorted" isn't enough.
final class SentenceClassifier {
    private static final Pattern QUESTION = Pattern.compile(
            "\\?$|^(?:(?:so|and|okay|ok|also|well|um|uh),? )*(?:(?:can|could|should|do|does|is|are|will|may)"
                    + " (?:i|we|you|it|there|the|they)\\b|how (?:many|much|big|large|long|often) )");
    private static final Pattern PROPOSAL =
            anyOf("what (?:if|about)", "how about", "(?:could|can|should) (?:i|we) (?:just|maybe)");
    private static final Pattern PUT_OFF = anyOf(
            "(?:do ?n.t|do not) (?:know|remember)",
            "not sure",
            "no idea",
            "forg[eo]t",
            "later",
            "let me (?:think|see)",
            "(?:think|talk|worry) about",
            "come back to");
    private static final Pattern RESTATING = anyOf(
            "assum\\w+",
            "given",
            "supposed to",
            "asked to",
            "asks",
            "problem says",
            "(?:have|need|want) to (?:return|find|count|check|compute|implement)");
    private static final Pattern TECHNIQUE = anyOf(
            "brute.?forc\\w+",
            "greed(?:y|ily)",
            "dynamic programming",
            "dp",
            "memo[ir]+[sz]\\w+",
            "recursi\\w+",
            "back.?track\\w*",
            "prefix sums?",
            "(?:two|2|slow|fast).pointers?",
            "sliding window",
            "binary search(?! trees?)",
            "union.find",
            "topological\\w*",
            "(?:breadth|bread|breath|depth).first",
            "[bd]fs",
            "hash.?(?:map|set|table)s?",
            "divide and conquer",
            "monotonic",
            "dijkstra\\w*",
            "priority queue",
            "(?:min|max).?heap",
            "nested (?:for )?loops?",
            "(?:one|single) pass",
            "x.?or",
            "exclusive or");
    private static final Pattern PLAN = Pattern.compile(
            "\\b(?:i|we|let's|let me|idea is|plan is|approach is)\\b(?:\\W+\\w+){0,4}?\\W+(?:"
                    + "(?:use|using|keep|maintain|build)(?: \\w+){0,3}? (?:maps?|sets?|dictionary|heaps?|stacks?"
                    + "|queues?|deque|trie|table|counters?|pointers?|window|graph|dummy|running \\w+|track)"
                    + "|(?:sort|iterate|loop|scan|traverse|walk|store|remember|compare|push|pop|swap|shift"
                    + "|merge|split|recurse|simulate|go (?:through|over)|(?:try|check) (?:every|each|all))"
                    + "(?! of\\b| (?:through|over) (?:the|an|this|my) (?:example|problem|code|test|edge)| (?:you|that)\\b)(?: \\S+){3})\\b");
    private static final Pattern COMPLEXITY = anyOf(
            "(?:big.)?oh? of \\w+",
            "o ?\\(\\w+",
            "big.oh? (?:is )?(?:n|one|1|log)",
            "order (?:of )?(?:n|log)",
            "log (?:of )?[nmk]",
            "n.?log.?n",
            "(?:n|and|end) (?:squared?|cubed)",
            "(?:linear|constant|logarithmic|quadratic|exponential) (?:extra )?(?:time|space|memory)",
            "(?:is|it's|that's|be|runs in|takes|stays|still) (?:just |only )?(?:linear|logarithmic|quadratic|exponential)",
            "(?:complexity|run.?time|running time)(?: \\w+){0,3}? (?:is|be)(?: \\w+){0,3}? (?:of|n|o|constant|times|plus|\\d+)",
            "(?:time|space|memory) (?:is|would be) (?:constant|o|oh)");
    private static final Pattern EDGE_CASE = anyOf(
            "(?:edge|corner|special|boundary).cases?",
            "empty",
            "null",
            "negative",
            "overflows?",
            "duplicates?",
            "(?:single|only one) (?:element|node|item|character)");
    private static final Pattern TRADE_OFF = anyOf(
            "trade.?offs?",
            "downsides?",
            "drawbacks?",
            "at the (?:cost|expense|price) of",
            "in exchange",
            "on the other hand",
            "alternative(?:ly)?",
            "(?:instead of|rather than) .*(?:because|since|so that)",
            "(?:give|giving) up \\w+ (?:for|to)",
            "(?:cheaper|faster|simpler|easier|safer) .*but (?:then|we|it|you|now)",
            "the catch is");
    private static final Pattern NOT_DONE =
            anyOf("(?:haven.?t|have not|didn.?t|did not|never) (?:really |yet )?(?:thought|think|considered|consider)");
    private static final Pattern FAILURE = anyOf(
            "(?:if|when|once) .*(?:fails?|dies?|crash(?:es)?|(?:goes|go|is) down|unavailable)",
            "(?:if|when) we lose",
            "single points? of failure",
            "fail.?over",
            "outage");
    private static final Pattern OUTCOME = anyOf(
            "as a result",
            "in the end",
            "(?:result|outcome) (?:was|is)",
            "ended up",
            "since then",
            "from then on",
            "went (?:down|up|from)",
            "(?:dropped|fell|rose|grew) (?:by|from|to)",
            "reduced",
            "saved",
            "shipped",
            "launched",
            "improved",
            "never happened again",
            "(?:i|we) learn(?:ed|t)",
            "turned out well",
            "eventually",
            "on time");

    private SentenceClassifier() {}

    private static Pattern anyOf(String... terms) {
        return Pattern.compile("\\b(?:" + String.join("|", terms) + ")\\b");
    }

    private static String plain(String sentence) {
        return sentence.toLowerCase(Locale.ROOT).replace('’', '\'');
    }

    private static boolean has(Pattern pattern, String sentence) {
        return pattern.matcher(plain(sentence)).find();
    }

    static boolean isQuestion(String sentence) {
        return has(QUESTION, sentence);
    }

    /// @param problem its name; a technique that appears in it doesn't count
    static boolean isApproach(String sentence, String problem) {
        if (has(PUT_OFF, sentence) || (isQuestion(sentence) && !has(PROPOSAL, sentence))) {
            return false;
        }
        boolean named = TECHNIQUE
                .matcher(plain(sentence))
                .results()
                .map(MatchResult::group)
                .anyMatch(name -> !plain(problem).contains(name));
        return named || (has(PLAN, sentence) && !has(RESTATING, sentence));
    }

    static boolean isComplexity(String sentence) {
        return has(COMPLEXITY, sentence) && !has(PUT_OFF, sentence) && !isQuestion(sentence);
    }

    static boolean isEdgeCase(String sentence) {
        return has(EDGE_CASE, sentence) && !has(NOT_DONE, sentence) && !has(PUT_OFF, sentence);
    }

    static boolean isTradeOff(String sentence) {
        return has(TRADE_OFF, sentence) && !has(PUT_OFF, sentence);
    }

    static boolean isFailure(String sentence) {
        return has(FAILURE, sentence);
    }

    static boolean isOutcome(String sentence) {
        return has(OUTCOME, sentence);
    }
}
