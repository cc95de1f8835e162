import static onsite.tests.Values.*;

import java.util.Arrays;
import onsite.tests.*;

public final class Tests implements TestSuite {
    private static final int DIGITS_MAX = 4_000;

    @Override
    public void define(Suite suite) {
        suite.edge("zero", ints(0));
        suite.edge("one digit", ints(4));
        suite.edge("8 becomes 9", ints(8));
        suite.edge("9 becomes 10", ints(9));
        suite.edge("the last digit is 9", ints(1, 9));
        suite.edge("the last digit is 0", ints(3, 0));
        suite.edge("only the first digit isn't 9", ints(1, 9, 9, 9));
        suite.edge("the first digit is 8, all others are 9", ints(8, 9, 9));
        suite.edge("all digits are 9", ints(9, 9, 9, 9));
        suite.edge("only the first digit is 9", ints(9, 0, 0));
        suite.edge("a 9 that doesn't change", ints(9, 5, 9));
        suite.edge("nines before and after another digit", ints(9, 9, 3, 9, 9));
        suite.edge("zeros in the middle", ints(1, 0, 0, 9));
        suite.edge(
                "one more than the largest 64-bit integer",
                ints(9, 2, 2, 3, 3, 7, 2, 0, 3, 6, 8, 5, 4, 7, 7, 5, 8, 0, 7));
        suite.edge(
                "too long for a 64-bit integer",
                ints(1, 2, 3, 4, 5, 6, 7, 8, 9, 0, 1, 2, 3, 4, 5, 6, 7, 8, 9, 0, 1, 2, 3, 4, 9));
        suite.edge("the largest 32-bit integer", digits("2147483647"));
        suite.edge("2 to the power of 53", digits("9007199254740992"));
        suite.edge("the largest unsigned 64-bit integer", digits("18446744073709551615"));
        suite.edge("nineteen nines", digits("9".repeat(19)));
        suite.edge(
                "the carry stops at the first of the most digits",
                digits("8" + "9".repeat(DIGITS_MAX - 1)));
        suite.edge("one zero amid many nines", digits("9".repeat(300) + "0" + "9".repeat(300)));
        suite.random("short numbers", 30, r -> number(r, r.between(1, 6), r.between(0, 3)));
        suite.random("longer numbers", 20, r -> number(r, r.between(15, 60), r.between(0, 10)));
        suite.random("runs of zeros and nines", 40, Tests::runs);
        suite.scale("any digits", including(100, sizesUpTo(DIGITS_MAX)), (r, n) -> number(r, n, 0));
        suite.scale("only nines", including(100, sizesUpTo(DIGITS_MAX)), (r, n) -> number(r, n, n));
        suite.extreme("the carry stops at the first of 100 digits", digits("8" + "9".repeat(99)));
        suite.extreme("one zero amid 99 nines", digits("9".repeat(49) + "0" + "9".repeat(50)));
    }

    /// @param nines how many digits at the end are 9, at least
    private static Input number(Rand r, int n, int nines) {
        int[] digits = r.ints(n, 0, 9);
        digits[0] = r.between(1, 9);
        Arrays.fill(digits, Math.max(0, n - nines), n, 9);
        return input(digits);
    }

    private static Input digits(String number) {
        return input(number.chars().map(digit -> digit - '0').toArray());
    }

    private static Input runs(Rand r) {
        var number = new StringBuilder(r.pick("1", "9"));
        for (int i = r.between(1, 4); i > 0; i--) {
            number.append(r.pick("0", "9").repeat(r.between(1, 20)));
        }
        return digits(number.toString());
    }

    static void valid(int[] digits) {
        require(
                digits.length >= 1 && digits.length <= DIGITS_MAX,
                "digits has 1 to 4,000 digits, not " + digits.length);
        requireAll(digits, 0, 9, "digits");
        require(digits[0] != 0 || digits.length == 1, "only the number 0 starts with a 0");
    }

    static void known(int[] digits) {
        require(digits.length <= 100, "What if the number has 4,000 digits?");
    }
}
