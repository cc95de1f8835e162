package onsite.catalog.yaml;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import onsite.catalog.text.ErrorText;
import onsite.exercise.Slug;
import onsite.exercise.interview.IntRange;

/// Parses the built-in scalar types: strings, enum constants, integers and integer ranges.
final class ScalarParser {
    private static final Pattern DIGITS = Pattern.compile("[0-9]{1,9}");
    private static final Set<String> NAMES = Set.of("name", "label");
    private static final int NAME_MAX = 80;

    private ScalarParser() {}

    /// Parses a string. An `id` must be a slug, and a `name` or `label` must be short.
    static Optional<String> text(YamlValue value, String component) {
        Optional<String> text = value.text();
        if (component.equals("id") && text.filter(id -> !Slug.isSlug(id)).isPresent()) {
            value.mustBe("lower-case words joined by hyphens");
            return Optional.empty();
        }
        if (NAMES.contains(component)
                && text.filter(name -> name.length() > NAME_MAX || name.contains("\n"))
                        .isPresent()) {
            value.mustBe("one line of at most " + NAME_MAX + " characters");
            return Optional.empty();
        }
        return text;
    }

    /// An enum constant's YAML spelling: lower case, with hyphens.
    static String word(Object constant) {
        return constant.toString().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    static Optional<?> word(YamlValue value, Object[] constants) {
        String word = value.word().orElse("");
        Optional<?> found =
                Stream.of(constants).filter(c -> word(c).equalsIgnoreCase(word)).findFirst();
        if (found.isEmpty()) {
            List<String> words = Stream.of(constants).map(ScalarParser::word).toList();
            value.mustBe(ErrorText.either(words), ErrorText.suggestion(word, words));
        }
        return found;
    }

    static Optional<Integer> number(YamlValue value, IntRange range) {
        Optional<Integer> number = value.word()
                .filter(word -> DIGITS.matcher(word).matches())
                .map(Integer::valueOf)
                .filter(range::contains);
        if (number.isEmpty()) {
            value.mustBe("a whole number from " + range.least() + " to " + range.most());
        }
        return number;
    }

    /// Parses a range: one number, or `[min, max]`.
    static Optional<IntRange> span(YamlValue value, IntRange range) {
        if (!value.isList()) {
            return number(value, range).map(number -> new IntRange(number, number));
        }
        List<YamlValue> ends = value.list().orElse(List.of());
        List<Integer> numbers =
                ends.stream().flatMap(end -> number(end, range).stream()).toList();
        if (ends.isEmpty() || numbers.size() < ends.size()) {
            return Optional.empty();
        }
        if (numbers.size() != 2 || numbers.getFirst() > numbers.getLast()) {
            value.mistake("write one number, or two such as [2, 3], the smaller one first");
            return Optional.empty();
        }
        return Optional.of(new IntRange(numbers.getFirst(), numbers.getLast()));
    }

    /// An example to suggest for a missing value.
    static String example(Class<?> type, IntRange range) {
        if (type.isEnum()) {
            Object[] constants = type.getEnumConstants();
            return word(constants[constants.length / 2]);
        }
        return switch (type.getSimpleName()) {
            case "int", "Integer" -> String.valueOf(range.least());
            case "IntRange" -> "[2, 3]";
            case "Slug" -> "lower-case-words";
            default -> "…";
        };
    }
}
