package onsite.localmodels.speech;

import java.util.List;
import java.util.regex.Pattern;

/// Rewrites Whisper's spellings of a complexity, such as "oh of and log in", to "O of n log n".
final class SpokenComplexity {
    private static final String N = "(?:n|en|an|and|end|in)";
    private static final String BEFORE_UNIT = "(?= (?:time|space|memory|extra|squared?|cubed|log|plus|times)\\b)";

    private record Rule(Pattern pattern, String replacement) {
        Rule(String regex, String replacement) {
            this(Pattern.compile("\\b(?:" + regex + ")\\b", Pattern.CASE_INSENSITIVE), replacement);
        }
    }

    private static final List<Rule> RULES = List.of(
            new Rule("(?:o|oh|owe),?[ -]?(?:of|off)(?! course)", "O of"),
            new Rule("(?:o|oh)[ -]?(?:fn|vn|ven|event)" + BEFORE_UNIT + "|o-?[fv]-?n", "O of n"),
            new Rule(
                    "(?:0|zero) of(?= (?:n|log)\\b)|(?<=\\b(?:is|it's|that's|takes) )(?:over|all of)(?= log[ -]?[ie]?n\\b)",
                    "O of"),
            new Rule(
                    "all of " + N + BEFORE_UNIT + "|over " + N + "(?= (?:space|log [ie]?n)\\b)|(?<=takes )over " + N
                            + "(?= time\\b)",
                    "O of n"),
            new Rule("o[ -]?1|(?:over|all of) (?:1|one)(?= (?:extra )?space\\b)", "O of 1"),
            new Rule("o[ -]n", "O of n"),
            new Rule("O of (?:one|won)", "O of 1"),
            new Rule("O of (?:analog|" + N + "[ -]?log)", "O of n log"),
            new Rule("(?:n|en|(?<=O of )" + N + "),?[ -]?log,?[ -]?" + N, "n log n"),
            new Rule("O of log[ -]?" + N, "O of log n"),
            new Rule("O of " + N, "O of n"),
            new Rule("n[ -]?squared?", "n squared"),
            new Rule("n[ -]?log[ -]?(?:k|kay)", "n log k"),
            new Rule("(O of (?:n|1))-(time|space)", "$1 $2"));

    private SpokenComplexity() {}

    static String normalize(String heard) {
        String text = heard;
        for (Rule rule : RULES) {
            text = rule.pattern().matcher(text).replaceAll(rule.replacement());
        }
        return text;
    }
}
