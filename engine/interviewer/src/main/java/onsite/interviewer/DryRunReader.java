package onsite.interviewer;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/// Finds the input and the result of a dry run in the candidate's words. It only knows values, such as `[1, 2]`, and
/// not whether they fit the problem.
final class DryRunReader {
    private static final List<String> NUMBERS =
            List.of("zero", "one", "two", "three", "four", "five", "six", "seven", "eight", "nine", "ten");
    private static final String BRACKETS = "\\[(?:[^\\[\\]]|\\[[^\\[\\]]*+])*+]";
    private static final String LITERAL = "(?<value>" + BRACKETS + "|\"[^\"\\n]*+\"|(?<![\\w(])-?\\d+(?:\\.\\d+)?\\b"
            + "|\\b(?:true|false)\\b|\\bempty (?:string|text|array|list)\\b)";
    private static final Pattern VALUE = Pattern.compile(LITERAL, Pattern.CASE_INSENSITIVE);
    private static final Pattern RESULT = Pattern.compile(
            "(?:\\b(?:gives?|returns?|gets?|expects?|outputs?|(?:answer|result|output)(?: is| should be)?|should be)|->|→)"
                    + ":? (?:me |us |back |an? )?" + LITERAL,
            Pattern.CASE_INSENSITIVE);
    private static final Pattern EXAMPLE =
            Pattern.compile("(?i)\\bexample (\\d|one|two|three)\\b|\\b(first|second|third|the|your) example\\b");
    private static final Pattern TOKEN = Pattern.compile("-?\\d+(?:\\.\\d+)?|\\p{L}[\\p{L}\\p{N}]*");
    private static final Pattern NAME = Pattern.compile("\\w+ ?=");
    private static final Pattern EMPTY = Pattern.compile("(?i)\\bempty\\b|\"\"|\\[]");

    /// Brackets nest in the pattern, so a longer text could overflow the stack.
    private static final int CHARACTERS_MAX = 2_000;

    private DryRunReader() {}

    /// @param asked whether the interviewer has just asked for a test
    static Optional<Observation.DryRun> read(CandidateMessage message, boolean asked, Evidence evidence) {
        String text = message.text().replaceAll("[“”]", "\"").replace("`", "");
        if (!message.explains() || text.length() > CHARACTERS_MAX) {
            return Optional.empty();
        }
        Optional<MatchResult> result = result(text);
        List<String> values = VALUE.matcher(
                        text.substring(0, result.map(MatchResult::start).orElse(text.length())))
                .results()
                .map(DryRunReader::value)
                .toList();
        boolean announced = message.has("dry-run") && !values.isEmpty();
        boolean hasInput = values.stream().anyMatch(each -> each.startsWith("[") || each.startsWith("\""));
        if (!announced && !(result.isPresent() && (asked || hasInput))) {
            return Optional.empty();
        }
        String input = example(text).orElse(String.join("\n", values));
        return Optional.of(
                new Observation.DryRun(input, result.map(DryRunReader::value).orElse(""), evidence));
    }

    /// Of several short cases, the first one's. Of one long trace, the last one.
    private static Optional<MatchResult> result(String text) {
        List<MatchResult> results = RESULT.matcher(text).results().toList();
        return results.stream()
                .findFirst()
                .filter(first -> {
                    String before = text.substring(0, first.start());
                    return Wordings.sentences(before).size() == 1
                            && VALUE.matcher(before).find();
                })
                .or(() -> results.reversed().stream().findFirst());
    }

    private static String value(MatchResult match) {
        String value = Objects.requireNonNull(match.group("value"));
        String lower = value.toLowerCase(Locale.ROOT);
        if (lower.startsWith("empty")) {
            return lower.endsWith("string") || lower.endsWith("text") ? "\"\"" : "[]";
        }
        return lower.equals("true") || lower.equals("false") ? lower : value;
    }

    /// Such as `example 1`, if the text refers to one.
    static Optional<String> example(String text) {
        return EXAMPLE.matcher(text).results().findFirst().map(match -> {
            String word = Objects.requireNonNullElse(match.group(1), match.group(2));
            return "example "
                    + switch (word.toLowerCase(Locale.ROOT)) {
                        case "one", "first", "the", "your" -> "1";
                        case "two", "second" -> "2";
                        case "three", "third" -> "3";
                        default -> word;
                    };
        });
    }

    /// Whether the candidate said the values of an input. Each argument's have to follow each other.
    static boolean saysInput(String input, String words) {
        return NAME.splitAsStream(input).filter(each -> !each.isBlank()).allMatch(each -> says(each, words));
    }

    /// Whether the candidate said a result, apart from the values that only belong to its input.
    static boolean saysResult(String expected, String input, String words) {
        List<String> rest = new ArrayList<>(tokens(words));
        NAME.splitAsStream(input).map(DryRunReader::tokens).forEach(argument -> {
            int at = Collections.indexOfSubList(rest, argument);
            if (at >= 0) {
                rest.subList(at, at + argument.size()).clear();
            }
        });
        // A trace passes through many values, so a result that they named as such has the last word.
        List<MatchResult> named = words.length() > CHARACTERS_MAX
                ? List.of()
                : RESULT.matcher(words).results().toList();
        if (!named.isEmpty()) {
            return named.stream().anyMatch(each -> tokens(value(each)).equals(tokens(expected)));
        }
        return tokens(expected).isEmpty() ? says(expected, words) : contains(rest, tokens(expected));
    }

    private static boolean says(String value, String words) {
        return tokens(value).isEmpty() ? EMPTY.matcher(words).find() : contains(tokens(words), tokens(value));
    }

    private static boolean contains(List<String> said, List<String> values) {
        return Collections.indexOfSubList(said, values) >= 0;
    }

    private static List<String> tokens(String text) {
        return TOKEN.matcher(text.toLowerCase(Locale.ROOT).replaceAll("\\b(?:minus|negative) ", "-"))
                .results()
                .map(MatchResult::group)
                .filter(token -> !token.equals("and"))
                .map(token -> NUMBERS.contains(token) ? String.valueOf(NUMBERS.indexOf(token)) : token)
                .toList();
    }
}
