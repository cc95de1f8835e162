package onsite.catalog;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import onsite.catalog.PastedExamples.Labeled;

/// Finds examples that are written as calls, with arrows or in a table. Both sides must be nothing but values.
final class UnlabeledExamples {
    static final Pattern CALL = Pattern.compile("(?s)(?:\\w++(?:\\(\\))?\\.)?(\\w++)\\((.*)\\)");

    private static final String ARROW = "===?|=+>|-+>|[→➞⇒]|(?:should |must )?returns?\\b:?";
    private static final Pattern STRING_OR_ARROW = Pattern.compile(
            PastedLiterals.STRING + "|(?<arrow>(?://|#) *+(?:" + ARROW + ")?|" + ARROW + "|(?<=\\)) *+=(?![=>]))");
    private static final Pattern STRING_OR_BAR = Pattern.compile("(?:" + PastedLiterals.STRING + "|[^|])++");
    private static final Pattern LEAD = Pattern.compile("(?i)^(?:[-*•] |\\d++[.)] |>>> |assert |for example[,:] |`)*+");
    private static final Pattern SENTENCE =
            Pattern.compile("(?m)\\bFor (`?\\w++ = .{1,2000}?), the (?:output|result|answer)"
                    + " (?:should be|is)\\s++(?:`?\\w++\\([\\w, ]*+\\) = )?(.++)");
    private static final Pattern PRINT = Pattern.compile("(?:print|console\\.log|System\\.out\\.println)\\((.*)\\)");
    private static final Pattern EXAMPLES = Pattern.compile("(?i)[#*_ ]*+(?:for )?examples?[ \\d*_:]*+");
    private static final Pattern RESULT = Pattern.compile("(?i)\\W*+(?:expected|output|result|returns?|answer)\\b.*");

    private UnlabeledExamples() {}

    static List<Labeled> in(String text) {
        List<String> lines = text.lines().map(String::strip).toList();
        List<Labeled> found = new ArrayList<>(tables(lines));
        found.addAll(sentences(text));
        boolean isUnderHeading = false;
        for (int i = 0; i < lines.size(); i++) {
            String line = lines.get(i);
            String bare = LEAD.matcher(line).replaceFirst("");
            Optional<Labeled> example = line.startsWith(">>> ") && i + 1 < lines.size()
                    ? example(bare, lines.get(i + 1), false)
                    : Optional.empty();
            if (example.isEmpty()) {
                example = withArrow(bare, isUnderHeading);
            }
            example.ifPresent(found::add);
            boolean continues = example.isPresent() || line.isEmpty() || PastedMessage.isFence(line);
            isUnderHeading = EXAMPLES.matcher(line).matches() || (isUnderHeading && continues);
        }
        return found;
    }

    /// Reads "For `a = 1` and `b = 2`, the output should be `f(a, b) = 3`".
    private static List<Labeled> sentences(String text) {
        return SENTENCE.matcher(text)
                .results()
                .flatMap(match -> example(PastedLiterals.asJson(match.group(1)), match.group(2), true).stream())
                .toList();
    }

    private static Optional<Labeled> withArrow(String line, boolean isUnderHeading) {
        return STRING_OR_ARROW
                .matcher(line)
                .results()
                .filter(match -> match.group("arrow") != null)
                .findFirst()
                .flatMap(arrow ->
                        example(line.substring(0, arrow.start()), line.substring(arrow.end()), isUnderHeading));
    }

    /// @param allowsBareValues elsewhere, `'A' -> 1` is more likely a rule than an example
    private static Optional<Labeled> example(String left, String output, boolean allowsBareValues) {
        String input = left.replaceFirst("[`;\\s]++$", "");
        Matcher printed = PRINT.matcher(input);
        input = printed.matches() ? printed.group(1) : input;
        Matcher call = CALL.matcher(input);
        boolean isInput = call.matches()
                ? PastedLiterals.isValues(call.group(2))
                : allowsBareValues && PastedLiterals.isValues(input);
        return isInput && PastedLiterals.isValues(output)
                ? Optional.of(new Labeled(input, output.strip()))
                : Optional.empty();
    }

    /// The columns before the result's are the arguments.
    private static List<Labeled> tables(List<String> lines) {
        List<Labeled> found = new ArrayList<>();
        List<String> arguments = List.of();
        for (String line : lines) {
            List<String> cells = line.contains("|") ? cells(line) : List.of();
            if (cells.size() <= arguments.size()) {
                arguments = List.of();
            } else if (arguments.isEmpty()) {
                List<String> names = cells.stream()
                        .takeWhile(cell -> !RESULT.matcher(cell).matches())
                        .toList();
                arguments = names.size() < cells.size() ? names : List.of();
            } else {
                row(arguments, cells).ifPresent(found::add);
            }
        }
        return found;
    }

    private static Optional<Labeled> row(List<String> names, List<String> cells) {
        List<String> values = new ArrayList<>();
        for (int i = 0; i < names.size(); i++) {
            String name = names.get(i).replaceAll("[`*]", "");
            boolean isParameter = name.matches("(?!(?i:inputs?)$)\\w+");
            if (!name.matches("(?i)#|no\\.?|example|test|case")) {
                values.add((isParameter ? name + " = " : "") + cells.get(i));
            }
        }
        return example(String.join(", ", values), cells.get(names.size()), true);
    }

    private static List<String> cells(String line) {
        return STRING_OR_BAR
                .matcher(line)
                .results()
                .map(cell -> cell.group().strip())
                .toList();
    }
}
