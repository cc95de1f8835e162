package onsite.incident.drill;

import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import onsite.catalog.text.ErrorText;

/// Parses and formats enum constants and numbers in drill files and commands.
final class DrillValueParser {
    private DrillValueParser() {}

    /// Returns the constant's name in kebab case.
    static String of(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /// @param what the noun for error messages, such as `setting`
    /// @throws IllegalArgumentException listing the valid words
    static <E extends Enum<E>> E parse(Class<E> type, String word, String what) {
        List<E> all = List.of(type.getEnumConstants());
        return all.stream()
                .filter(each -> of(each).equals(word))
                .findFirst()
                .orElseThrow(() -> unknown(
                        word, what, all.stream().map(DrillValueParser::of).toList()));
    }

    static IllegalArgumentException unknown(String word, String what, List<String> known) {
        return new IllegalArgumentException(
                (word.isEmpty() ? "Name a " + what : "There is no " + what + " " + ErrorText.quoted(word))
                        + ": use "
                        + ErrorText.either(known)
                        + ".");
    }

    /// Reads a whole number with its unit, such as `20%`.
    static int number(String text, String unit, int most) {
        Matcher number = Pattern.compile("(\\d{1,6}) ?" + Pattern.quote(unit)).matcher(text);
        if (!number.matches() || Integer.parseInt(number.group(1)) > most) {
            throw new IllegalArgumentException(
                    "write a value from 0%s to %d%s, not %s".formatted(unit, most, unit, ErrorText.quoted(text)));
        }
        return Integer.parseInt(number.group(1));
    }
}
