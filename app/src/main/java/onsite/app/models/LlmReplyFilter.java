package onsite.app.models;

import java.util.Locale;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// Filters an LLM reply down to the sentences that an interviewer may say. Models don't always follow their
/// instructions.
///
/// It drops verdicts, praise, grades, made-up numbers and complexities, code, and techniques that nobody has mentioned,
/// which would be unrecorded hints.
final class LlmReplyFilter {
    private static final int QUESTIONS_MAX = 2;
    private static final int SENTENCES_MAX = 3;
    private static final int SENTENCE_MAX = 400; // characters

    private static final Pattern NOT_SPEECH =
            Pattern.compile("(?ms)```.*?(?:```|\\z)|^\\W*Candidate\\W*:.*|^\\W*Interviewer\\W*:\\**"
                    + "|^ *(?:[-*#>]+|\\d+\\.) |\\*\\*|[\"“”]");
    private static final Pattern BETWEEN_SENTENCES = Pattern.compile("(?<=[.?!])\\s+|\\n+");

    private static final Pattern GRADE =
            Pattern.compile("\\b(?:no.?hire|hire|(?:your|a|the|final) (?:grade|verdict|rating)|your score"
                    + "|i(?:'d| would| will)? (?:give|rate|score|grade)|out of (?:\\d|five|ten)"
                    + "|strong (?:yes|no)|you(?:'ve| have|'d| would|'ll| will)? (?:pass|fail)(?:ed)?\\b(?! (?:in|it|the \\w+ to|an?)\\b)"
                    + "|(?:good|great|nice|excellent|perfect|solid|strong) (?:job|work|answer|approach|idea|start|solution|story|design|thinking)"
                    + "|well done|right track|spot on"
                    + "|(?:that|this|it|you|your \\w+)(?:'s|'re| is| are| looks| seems| sounds)(?: \\w+)?"
                    + " (?:correct|right|wrong|incorrect|good|great|fine|optimal)(?=[,.!;]| but| and))"
                    + "|^(?:great|good|nice|perfect|excellent|exactly|correct|right|wrong)\\b");

    /// Evaluative words, allowed only in a question such as "Why is that correct?"
    private static final Pattern JUDGING =
            Pattern.compile("\\b(?:(?:in)?correct(?:ly)?|wrong|accepted|optimal|perfect|excellent|great|good|solid"
                    + "|impressive|strong|weak|poor|(?:will|would|should|won't|doesn't|does not) (?:work|pass|fail)"
                    + "|works|passes|fails|scores?|points|grades?)\\b");

    private static final Pattern NUMBER = Pattern.compile("\\d+(?:[.,]\\d+)*");
    private static final Pattern GROWTH = Pattern.compile("\\bo\\([^)]*\\)");
    private static final Pattern TECHNIQUE =
            Pattern.compile("\\b(?:hash|dictionar|two.pointer|sliding window|binary search|sort|heap|priority queue"
                    + "|stack|queue|deque|trie\\b|prefix sum|dynamic programming|dp\\b|memoiz|greedy"
                    + "|backtrack|recurs|bfs|dfs|breadth.first|depth.first|union.find|topological"
                    + "|dijkstra|kadane|xor|bitmask|monotonic|cach|shard|replica|cdn|load balanc)");

    private LlmReplyFilter() {}

    /// Empty if nothing is left.
    static String filter(String reply, InterviewerPrompt prompt) {
        String known = plain(prompt.known());
        return BETWEEN_SENTENCES
                .splitAsStream(NOT_SPEECH.matcher(reply).replaceAll(""))
                .map(String::strip)
                .filter(sentence -> sentence.length() <= SENTENCE_MAX && sentence.matches(".*\\p{L}.*[.?!]"))
                .filter(sentence -> sentence.endsWith("?") || !prompt.task().onlyAsks())
                .filter(sentence -> mayBeSaid(plain(sentence), known))
                .distinct()
                .limit(prompt.task().onlyAsks() ? QUESTIONS_MAX : SENTENCES_MAX)
                .collect(Collectors.joining(" "));
    }

    private static boolean mayBeSaid(String sentence, String known) {
        boolean asks = sentence.endsWith("?");
        Set<String> numbers = all(NUMBER, known);
        return !GRADE.matcher(sentence).find()
                && !sentence.contains("the candidate") // small models talk to themselves
                && (asks || !JUDGING.matcher(sentence).find())
                // A question may have a small example, such as [3, 3].
                && all(NUMBER, sentence).stream()
                        .allMatch(it -> numbers.contains(it) || (asks && it.matches("\\d(?:,\\d)*")))
                && all(GROWTH, known).containsAll(all(GROWTH, sentence))
                && all(TECHNIQUE, known).containsAll(all(TECHNIQUE, sentence));
    }

    private static Set<String> all(Pattern pattern, String text) {
        return pattern.matcher(text).results().map(MatchResult::group).collect(Collectors.toSet());
    }

    private static String plain(String text) {
        return text.toLowerCase(Locale.ROOT).replace('’', '\'').replace("²", "^2");
    }
}
