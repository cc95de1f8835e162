import static onsite.tests.Values.*;

import java.util.Arrays;
import onsite.tests.*;

public final class Tests implements TestSuite {
    private static final int COUNT_MAX = 20_000;
    private static final int LENGTH_MAX = 20;
    private static final String ALPHABET = "0123456789";

    @Override
    public void define(Suite suite) {
        suite.edge("the code is the whole number", strings("0"), strings("0"));
        suite.edge("no code matches", strings("12"), strings("9"));
        suite.edge("the code is longer than the number", strings("123"), strings("12"));
        suite.edge("a code inside the number", strings("23"), strings("1234", "2139"));
        suite.edge(
                "the shorter code comes first",
                strings("1", "12", "123"),
                strings("1239", "129", "19"));
        suite.edge(
                "the longer code comes first",
                strings("123", "12", "1"),
                strings("1239", "129", "19"));
        suite.edge(
                "a longer code matches only partway", strings("1", "1234"), strings("1239", "123"));
        suite.edge("leading zeros", strings("07", "7", "00"), strings("071", "71", "007", "0"));
        suite.edge("a repeated number", strings("9", "0"), strings("90", "09", "90"));
        suite.edge(
                "the longest strings",
                strings("9".repeat(20), "9"),
                strings("9".repeat(20), "9".repeat(19) + "8"));
        suite.random("short strings", 50, r -> related(r, r.between(1, 6), 4, "012"));
        suite.random("all digits", 20, r -> related(r, r.between(15, 40), 4, ALPHABET));
        suite.random("long strings", 20, r -> related(r, r.between(4, 15), LENGTH_MAX, "012"));
        suite.scale("many strings that start alike", sizesUpTo(2 * COUNT_MAX), Tests::alike);
    }

    /// Each query starts like one of the codes, and may go on differently.
    private static Input related(Rand r, int count, int lengthMax, String alphabet) {
        String[] codes = distinct(r.words(count, 1, lengthMax, alphabet));
        String[] numbers = new String[r.between(1, count + 2)];
        for (int i = 0; i < numbers.length; i++) {
            String source = r.pick(codes);
            String start = source.substring(0, r.between(0, source.length()));
            int extra =
                    r.between(start.isEmpty() ? 1 : 0, Math.min(3, LENGTH_MAX - start.length()));
            numbers[i] = start + r.word(extra, alphabet);
        }
        return input(codes, numbers);
    }

    /// Both arrays are in order, so that cache misses don't distort the growth.
    private static Input alike(Rand r, int size) {
        String[] codes = new String[size / 2];
        String[] numbers = new String[size / 2];
        Arrays.setAll(codes, i -> spelled(2 * i));
        Arrays.setAll(numbers, i -> spelled(2 * i + r.between(0, 1)) + r.word(3, ALPHABET));
        return input(codes, numbers);
    }

    /// A shared prefix, and then one character for each of five decimal digits.
    private static String spelled(int number) {
        var text = new StringBuilder("00441");
        for (int place = 10_000; place > 0; place /= 10) {
            text.append(ALPHABET.charAt(number / place % 10));
        }
        return text.toString();
    }

    private static String[] distinct(String[] values) {
        return Arrays.stream(values).distinct().toArray(String[]::new);
    }

    static void valid(String[] codes, String[] numbers) {
        requireStrings(codes, "codes");
        requireStrings(numbers, "numbers");
        require(distinct(codes).length == codes.length, "all codes are distinct");
    }

    private static void requireStrings(String[] values, String name) {
        require(
                values.length >= 1 && values.length <= COUNT_MAX,
                name + " has 1 to 20,000 strings");
        for (String value : values) {
            require(
                    !value.isEmpty()
                            && value.length() <= LENGTH_MAX
                            && value.chars().allMatch(c -> c >= '0' && c <= '9'),
                    "each string in " + name + " has 1 to 20 digits, unlike '" + value + "'");
        }
    }
}
