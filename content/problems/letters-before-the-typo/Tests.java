import static onsite.tests.Values.*;

import java.util.Arrays;
import onsite.tests.*;

public final class Tests implements TestSuite {
    private static final int COUNT_MAX = 20_000;
    private static final int LENGTH_MAX = 20;
    private static final String ALPHABET = "abcdefghijklmnopqrstuvwxyz";

    @Override
    public void define(Suite suite) {
        suite.edge("one matching letter", strings("a"), strings("a"));
        suite.edge("the first letter is wrong", strings("ab"), strings("b", "zb"));
        suite.edge("typing stops inside a word", strings("stone"), strings("s", "ston"));
        suite.edge("typing goes past a word", strings("go"), strings("gopher"));
        suite.edge("letters match again after the typo", strings("abc"), strings("axc", "axbc"));
        suite.edge(
                "two words share a prefix",
                strings("node", "note"),
                strings("node", "note", "nose"));
        suite.edge(
                "one word starts with another",
                strings("ab", "abcd", "a"),
                strings("abc", "abcde"));
        suite.edge("the letters of two words are mixed", strings("az", "za"), strings("aa", "zz"));
        suite.edge("duplicates in both arrays", strings("ab", "ab"), strings("ac", "b", "ac"));
        suite.edge(
                "the longest strings",
                strings("z".repeat(20)),
                strings("z".repeat(20), "z".repeat(19) + "a"));
        suite.random("short strings", 50, r -> related(r, r.between(1, 6), 4, "abc"));
        suite.random("all lowercase letters", 20, r -> related(r, r.between(15, 40), 4, ALPHABET));
        suite.random("long strings", 20, r -> related(r, r.between(4, 15), LENGTH_MAX, "abc"));
        suite.scale("many strings that start alike", sizesUpTo(2 * COUNT_MAX), Tests::alike);
    }

    /// Each query starts like one of the words, and may go on differently.
    private static Input related(Rand r, int count, int lengthMax, String alphabet) {
        String[] words = r.words(count, 1, lengthMax, alphabet);
        String[] typed = new String[r.between(1, count + 2)];
        for (int i = 0; i < typed.length; i++) {
            String source = r.pick(words);
            String start = source.substring(0, r.between(0, source.length()));
            int extra =
                    r.between(start.isEmpty() ? 1 : 0, Math.min(3, LENGTH_MAX - start.length()));
            typed[i] = start + r.word(extra, alphabet);
        }
        return input(words, typed);
    }

    /// Both arrays are in order, so that cache misses don't distort the growth.
    private static Input alike(Rand r, int size) {
        String[] words = new String[size / 2];
        String[] typed = new String[size / 2];
        Arrays.setAll(words, i -> spelled(2 * i));
        Arrays.setAll(typed, i -> spelled(2 * i + r.between(0, 1)) + r.word(1, "az"));
        return input(words, typed);
    }

    /// A shared prefix, and then one character for each of five decimal digits.
    private static String spelled(int number) {
        var text = new StringBuilder("config");
        for (int place = 10_000; place > 0; place /= 10) {
            text.append(ALPHABET.charAt(number / place % 10));
        }
        return text.toString();
    }

    static void valid(String[] words, String[] typed) {
        requireStrings(words, "words");
        requireStrings(typed, "typed");
    }

    private static void requireStrings(String[] values, String name) {
        require(
                values.length >= 1 && values.length <= COUNT_MAX,
                name + " has 1 to 20,000 strings");
        for (String value : values) {
            require(
                    !value.isEmpty()
                            && value.length() <= LENGTH_MAX
                            && value.chars().allMatch(c -> c >= 'a' && c <= 'z'),
                    "each string in "
                            + name
                            + " has 1 to 20 lowercase letters, unlike '"
                            + value
                            + "'");
        }
    }
}
