package onsite.tests.variants;

import java.util.List;

/// Variants of a string input that are about as long but nested as deeply as possible. They cover the usual grammars:
/// expressions, repeat counts, and plain brackets. A problem's `valid` filters out the ones that don't apply.
final class Nestings {
    /// A string with fewer than one opening bracket per this many characters isn't treated as nested.
    private static final int CHARACTERS_PER_BRACKET_MAX = 12;

    private Nestings() {}

    static List<Variant<String>> all() {
        return List.of(
                nested("negations are nested", "-(", "1", ")"),
                nested("sums are nested on the left", "(", "1", "+1)"),
                nested("products are nested", "1*(", "1", ")"),
                nested("each level starts with a group", "(1)+(", "1", ")"),
                nested("repeats are nested on the left", "1[", "a", "]b"),
                nested("each level starts with a repeat", "1[1[a]", "b", "]"),
                nested("lists are nested", "[1,", "1", "]"),
                nested("each level starts with a pair", "(()", "", ")"),
                nested("each level ends with a pair", "(", "", "())"));
    }

    private static Variant<String> nested(String name, String open, String core, String close) {
        char bracket = open.contains("(") ? '(' : '[';
        return new Variant<>(name, text -> {
            long brackets = text.chars().filter(letter -> letter == bracket).count();
            int depth = (text.length() - core.length()) / (open + close).length();
            if (depth < 1 || brackets * CHARACTERS_PER_BRACKET_MAX < text.length() || !hasAlike(text, open + close)) {
                throw new Variant.Misfit("the text has another grammar");
            }
            return open.repeat(depth) + core + close.repeat(depth);
        });
    }

    /// Whether the text has each of the symbols, and a digit if they have one.
    private static boolean hasAlike(String text, String symbols) {
        return symbols.chars()
                .allMatch(symbol -> Character.isDigit(symbol)
                        ? text.chars().anyMatch(Character::isDigit)
                        : Character.isLetter(symbol) || text.indexOf(symbol) >= 0);
    }
}
