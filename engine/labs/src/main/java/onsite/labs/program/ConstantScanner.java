package onsite.labs.program;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.DoubleBinaryOperator;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Finds the numbers in a program: its literals, and the values of constant expressions such as `1 << BITS`.
///
/// It folds constants in the text, the same way for all languages, and ignores scopes. A wrong number only costs a
/// story, because no check depends on these.
public final class ConstantScanner {
    /// The deepest nesting of names and operators that gets folded.
    private static final int PASSES = 8;

    private static final String NUMBER = "(?<![\\w.])(\\d{1,18})(?![\\w.])";
    private static final Pattern PLAIN = Pattern.compile(NUMBER);
    private static final Pattern LITERAL = Pattern.compile(
            "(?i)(?<![\\w.])(?:0x([\\da-f][\\da-f_]{0,14})|(\\d[\\d_]{0,24}(?:\\.0*)?(?:e\\d)?))[lfd]?(?![\\w.])");
    private static final Pattern DEFINITION = Pattern.compile(
            "(?m)\\b(\\w++)(?::? {1,9}(?:u?int|float)\\d{0,2})? *+:?= *+" + NUMBER + "\\h*+(?:[;,)]|$)");
    private static final Pattern NAME = Pattern.compile("\\b(?:\\w++\\.)?([A-Za-z_]\\w*+)(?! *+:?=[^=]|[(.])");
    private static final Pattern PARENTHESES = Pattern.compile("(?<!\\w)(?:int\\d{0,2})?\\(" + NUMBER + "\\)");

    private record Operator(Pattern pattern, DoubleBinaryOperator value) {
        Operator(String before, String between, String after, DoubleBinaryOperator value) {
            this(Pattern.compile(before + NUMBER + "\\s*+" + between + "\\s*+" + NUMBER + after), value);
        }

        String fold(String text) {
            return pattern.matcher(text)
                    .replaceAll(it -> Long.toString((long)
                            value.applyAsDouble(Double.parseDouble(it.group(1)), Double.parseDouble(it.group(2)))));
        }
    }

    /// In order of precedence. A story goes a little past each number, so `- 1` and `+ 1` don't matter.
    private static final List<Operator> OPERATORS = List.of(
            new Operator("(?:\\b[Mm]ath\\.)?[Pp]ow\\(", ",", "\\)", StrictMath::pow),
            new Operator("", "\\*\\*", "", StrictMath::pow),
            new Operator("", "\\*", "", (a, b) -> a * b),
            new Operator("", "//?", "", (a, b) -> a / b),
            new Operator("", "\\+", "(?!\\s*+[*/])", Double::sum),
            new Operator("", "<<", "", (a, b) -> a * StrictMath.pow(2, b)));

    /// Units of time in milliseconds, as Go and Java spell them.
    private static final Map<String, String> UNITS = Map.of("Second", "1000", "Minute", "60000", "Hour", "3600000");

    private static final Pattern DURATION = Pattern.compile("\\bof(Second|Minute|Hour)s\\(");

    private ConstantScanner() {}

    /// Returns the distinct numbers that fit into an `int`, in ascending order.
    public static List<Integer> of(LabSource source) {
        String plain = LITERAL.matcher(source.bare()).replaceAll(ConstantScanner::decimal);
        String text = DURATION.matcher(plain).replaceAll(" $1 * (");
        var names = new HashMap<>(UNITS);
        for (int pass = 0; pass < PASSES; pass++) {
            // Variables that start at 0 or 1 are counters.
            DEFINITION
                    .matcher(text)
                    .results()
                    .filter(it -> Long.parseLong(it.group(2)) > 1)
                    .forEach(it -> names.putIfAbsent(it.group(1), it.group(2)));
            text = NAME.matcher(text).replaceAll(it -> names.getOrDefault(it.group(1), "$0"));
            text = PARENTHESES.matcher(text).replaceAll("$1 ");
            for (Operator operator : OPERATORS) {
                text = operator.fold(text);
            }
        }
        return Stream.of(plain, text)
                .flatMap(it -> PLAIN.matcher(it).results())
                .map(it -> Long.parseLong(it.group()))
                .filter(it -> it <= Integer.MAX_VALUE)
                .map(Long::intValue)
                .distinct()
                .sorted()
                .toList();
    }

    private static String decimal(MatchResult literal) {
        String hex = literal.group(1);
        return Long.toString(
                hex != null
                        ? Long.parseLong(hex.replace("_", ""), 16)
                        : (long) Double.parseDouble(literal.group(2).replace("_", "")));
    }
}
