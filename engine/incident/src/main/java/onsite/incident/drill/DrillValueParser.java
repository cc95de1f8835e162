package onsite.incident.drill;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import onsite.catalog.text.ErrorText;
import onsite.exercise.KebabCaseEnum;

/// Parses enum constants and numbers in drill files and commands.
final class DrillValueParser {
    private DrillValueParser() {}

    /// @param what the noun for error messages, such as `setting`
    /// @throws IllegalArgumentException listing the valid words
    static <E extends Enum<E> & KebabCaseEnum> E parse(Class<E> type, String word, String what) {
        return KebabCaseEnum.of(type, word).orElseThrow(() -> unknown(word, what, KebabCaseEnum.ids(type)));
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
