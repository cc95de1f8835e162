package onsite.localmodels.questions;

import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// Regex checks for what embeddings miss in a question: its form, and the literal values in it.
final class QuestionPatterns {
    private static final Pattern WHAT_TO_DO =
            Pattern.compile("(?i)\\bwhat (?:if|happens)\\b|\\breturn\\b|^(?:if|when)\\b");
    private static final Pattern RULE =
            Pattern.compile("(?i)\\b(?:return|mean|counts?|confirm|or|if|happens)\\b|\\b(?:right|correct)\\W*$");

    /// A list, a string in quotation marks, a row of brackets, or a row of numbers.
    private static final Pattern VALUE = Pattern.compile("(?<!\\w)\\[[^]]*\\w[^]]*]|\"[^\"]+\"|(?<!\\w)'[^' ]+'(?!\\w)"
            + "|(?<!\\S)(?!\\[+]+(?![()\\[\\]{}]))[()\\[\\]{}*]{2,}"
            + "|-?\\d+(?:(?:, ?|->)-?\\d{1,2}\\b)+");

    private static final Pattern CAN_BE_EMPTY = Pattern.compile(
            "(?i)\\b(?:can|could|may|might)\\b.* be (?:empty|null)|\\bempty\\b.*\\b(?:possible|allowed)");

    private static final Pattern CAN_OCCUR = Pattern.compile(
            "(?i)\\b(?:can|could|may|might|will|would) (?!i\\b|we\\b|you\\b)|\\b(?:i|we) (?:get|assume)\\b"
                    + "|\\b(?:always|guaranteed?|invalid|possible|ever)\\b");
    private static final Pattern SIZE = Pattern.compile("(?i)\\bhow (?:many|large|big|long)\\b");

    private QuestionPatterns() {}

    static boolean asksWhatCanOccur(String question) {
        return CAN_OCCUR.matcher(question).find();
    }

    static boolean asksForASize(String question) {
        return SIZE.matcher(question).find();
    }

    static boolean asksIfItCanBeEmpty(String question) {
        return CAN_BE_EMPTY.matcher(question).find();
    }

    static boolean asksWhatToDo(String question) {
        return WHAT_TO_DO.matcher(question).find();
    }

    static boolean asksAboutARule(String question) {
        return RULE.matcher(question).find();
    }

    /// The literal inputs in a text, without spaces and quotation marks.
    static List<String> values(String text) {
        return VALUE.matcher(text)
                .results()
                .map(MatchResult::group)
                .map(QuestionPatterns::bare)
                .toList();
    }

    static String bare(String text) {
        return text.replaceAll("[\\s\"'`]", "");
    }

    static Set<String> pairs(String text) {
        String[] words = text.toLowerCase(Locale.ROOT).split("\\W+", -1);
        return IntStream.range(1, words.length)
                .mapToObj(i -> words[i - 1] + " " + words[i])
                .collect(Collectors.toSet());
    }
}
