import static onsite.tests.Values.*;

import onsite.tests.*;

public final class Tests implements TestSuite {
    @Override
    public void define(Suite suite) {
        suite.edge("an empty string", "");
        suite.edge("only spaces", "   ");
        suite.edge("only a sign", "-");
        suite.edge("a plus", "+7");
        suite.edge("two signs", "+-7");
        suite.edge("two minus signs", "--7");
        suite.edge("a space after the sign", "- 7");
        suite.edge("a space between digits", "4 2");
        suite.edge("a sign after a zero", "0-5");
        suite.edge("a decimal point", "3.9");
        suite.edge("a leading dot", ".5");
        suite.edge("an exponent", "1E3");
        suite.edge("many leading zeros", "0".repeat(30) + "12");
        suite.edge("just below the upper limit", "2147483646");
        suite.edge("the upper limit", "2147483647");
        suite.edge("just above the upper limit", "2147483648");
        suite.edge("just above the lower limit", "-2147483647");
        suite.edge("the lower limit", "-2147483648");
        suite.edge("just below the lower limit", "-2147483649");
        suite.edge("a digit after the limit", "21474836460");
        suite.edge("wraps around to 1 in 32 bits", "4294967297");
        suite.edge("wraps around to 1 in 64 bits", "18446744073709551617");
        suite.edge("the longest number", "-" + "9".repeat(199));
        suite.edge("a lowercase exponent", "1e3");
        suite.edge("a hexadecimal number", "0x1A");
        suite.edge("a word for a number", "-Infinity");
        suite.edge("just above the 64-bit limit", "9223372036854775808");
        suite.edge("wraps around to -1 in 64 bits", "-18446744073709551617");
        suite.edge("a power of ten that wraps around to 0", "1" + "0".repeat(64));
        suite.edge(
                "a number at the end of 200 characters",
                " ".repeat(60) + "-" + "0".repeat(137) + "42");
        suite.random("any characters", 40, r -> input(r.word(r.between(1, 6), " +-.a0129")));
        suite.random(
                "numbers with noise",
                40,
                r ->
                        input(
                                r.pick("", " ", "  ")
                                        + r.pick("", "+", "-")
                                        + r.word(r.between(1, 12), "0123456789")
                                        + r.word(r.between(0, 3), " -.x5")));
        suite.random("near the limits, with zeros and noise", 60, Tests::nearLimit);
        suite.scale(
                "spaces without a number",
                doubling(12, 5),
                (r, n) -> input(" ".repeat(n - 1) + "x"));
        suite.edge("wraps around in 32 bits, and still grows", "4772185890");
    }

    private static Input nearLimit(Rand r) {
        long number = r.pick(1, 1, 1, 2, 3, 10) * (1L << 31) + r.between(-12, 12);
        String start = r.pick("", " ") + r.pick("", "+", "-", "-") + "0".repeat(r.pick(0, 1, 25));
        return input(start + number / r.pick(1, 1, 1, 10) + r.pick("", "", "0", ".9", " 1", "L"));
    }

    static void valid(String s) {
        require(
                s.matches("[a-zA-Z0-9 +.-]{0,200}"),
                "s has at most 200 English letters, digits, spaces, signs, and dots");
    }
}
