import static onsite.tests.Values.*;

import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import onsite.tests.*;

public final class Tests implements TestSuite {
    private static final int STRINGS_MAX = 200_000;
    private static final int LENGTH_MAX = 1_000;
    private static final int CHARACTERS_MAX = 600_000;
    private static final String TRICKY = "0123456789#,;:|\\/\"' \n\t";

    @Override
    public void define(Suite suite) {
        suite.edge("no strings", strings());
        suite.edge("one empty string", strings(""));
        suite.edge("several empty strings", strings("", "", ""));
        suite.edge("an empty string at the end", strings("a", ""));
        suite.edge("an empty string at the start", strings("", "a"));
        suite.edge("strings that look like lengths", strings("1", "22", "3#a", "#"));
        suite.edge("digits next to digits", strings("12", "2a", "0", "00"));
        suite.edge("common separators", strings(",", ";", "|", "\n", "\t", " ", ":", "#", "/"));
        suite.edge("backslashes and separators", strings("\\", "\\,", ",\\", "\\\\", "\\n"));
        suite.edge("quotes and brackets", strings("\"", "[\"a\",\"b\"]", "'", "{}"));
        suite.edge("a string of ten characters", strings("abcdefghij", "k"));
        suite.edge("a string of 200 characters", strings("x".repeat(200), "y"));
        suite.edge("a long string", strings("x".repeat(LENGTH_MAX), "y"));
        suite.edge("other alphabets", strings("größer", "日本", "😀", "é"));
        suite.edge("words that mean null", strings("null", "None", "nil", "\u0000"));
        suite.edge("repeated strings", strings("ab", "ab", "ab"));
        suite.edge("every ASCII character", (Object) characters(0, 127));
        suite.edge("every ASCII character twice", (Object) doubled(characters(0, 127)));
        suite.edge("accents and symbols", (Object) characters(128, 255));
        suite.edge("characters beyond one byte", (Object) characters(256, 767));
        suite.edge("characters without a meaning", (Object) characters(0xE000, 0xE0FF));
        suite.edge(
                "the rarest characters",
                strings("\uFEFF", "\uFFFD", "\uFFFF", "\u2028", "\u200B", "\uD83D\uDE80"));
        suite.edge(
                "longer separators",
                strings("#|#", "<sep>", ":;", "||", "%%", "/:", "->", "-#-", "\r\n", "&&", "~~~"));
        suite.edge(
                "strings that look escaped",
                strings("%2C", "%2c", "%25", "%23", "%3B", "%7C", "%20", "%0A", "&#44;", "&amp;"));
        suite.edge(
                "a backslash before every ASCII character", (Object) escaped(characters(0, 127)));
        suite.edge("long strings of accents", strings("é".repeat(128), "ÿ".repeat(200), "a"));
        suite.edge("accents that look like UTF-8 bytes", strings("Ã©", "Â", "©", "ï»¿", "ÿþ"));
        suite.edge(
                "long runs of backslashes, digits and separators",
                strings("\\".repeat(199), "9".repeat(200), "#".repeat(200), ",".repeat(200)));
        suite.edge("300 empty strings", (Object) ",".repeat(299).split(",", -1));
        suite.extreme("every length up to 200", (Object) everyLength());
        suite.extreme("every pair of ASCII characters", (Object) everyPair());
        suite.random("separators and digits", 30, r -> tricky(r, r.between(0, 6), 4));
        suite.random("longer strings", 15, r -> tricky(r, r.between(1, 6), 30));
        suite.random(
                "long strings of any characters",
                15,
                r -> input((Object) r.words(3, 60, 200, String.join("", characters(0, 255)))));
        suite.scale("many short strings", including(600, sizesUpTo(CHARACTERS_MAX)), Tests::lines);
        suite.extreme("200 empty strings", (Object) ",".repeat(199).split(",", -1));
        suite.extreme("every length below 200", (Object) Arrays.copyOf(everyLength(), 200));
        suite.extreme(
                "the first half of all ASCII pairs", (Object) Arrays.copyOf(everyPair(), 128));
        suite.extreme(
                "the second half of all ASCII pairs",
                (Object) Arrays.copyOfRange(everyPair(), 128, 256));
    }

    /// A string for each character.
    private static String[] characters(int first, int last) {
        return IntStream.rangeClosed(first, last)
                .mapToObj(Character::toString)
                .toArray(String[]::new);
    }

    private static String[] doubled(String[] strings) {
        return Arrays.stream(strings).map(each -> each + each).toArray(String[]::new);
    }

    private static Input tricky(Rand r, int n, int longest) {
        return input((Object) r.words(n, 0, longest, TRICKY));
    }

    /// n characters in strings of 1 to 5.
    private static Input lines(Rand r, int n) {
        return input((Object) r.words(n / 3, 3, 3, "abc#,12"));
    }

    private static String[] escaped(String[] strings) {
        return Arrays.stream(strings).map(each -> "\\" + each).toArray(String[]::new);
    }

    private static String[] everyLength() {
        return IntStream.rangeClosed(0, 200).mapToObj("x"::repeat).toArray(String[]::new);
    }

    /// Each character before and after each other one.
    private static String[] everyPair() {
        return IntStream.range(0, 256)
                .mapToObj(i -> between(Character.toString(i / 2), i % 2 * 64))
                .toArray(String[]::new);
    }

    private static String between(String separator, int first) {
        return separator + String.join(separator, characters(first, first + 63)) + separator;
    }

    static void valid(List<String> strs) {
        require(strs.size() <= STRINGS_MAX, "strs has up to 200,000 strings");
        long characters = 0;
        for (String each : strs) {
            require(each.length() <= LENGTH_MAX, "each string has up to 1,000 characters");
            require(
                    each.codePoints().noneMatch(c -> Character.getType(c) == Character.SURROGATE),
                    "each string has whole characters, no halves of a surrogate pair");
            characters += each.length();
        }
        require(characters <= CHARACTERS_MAX, "all strings have up to 600,000 characters");
    }

    static void known(List<String> strs) {
        require(strs.size() <= 200, "What if there are 200,000 strings?");
        require(!strs.isEmpty(), "What if the array is empty?");
        require(
                strs.stream().allMatch(each -> each.length() <= 200),
                "What if a string has 1,000 characters?");
        require(
                strs.stream().flatMapToInt(String::chars).allMatch(c -> c < 256),
                "What if the strings can contain any Unicode character?");
    }
}
