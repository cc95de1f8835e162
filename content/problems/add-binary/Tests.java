import static onsite.tests.Values.*;

import onsite.tests.*;

public final class Tests implements TestSuite {
    private static final int DIGITS_MAX = 100_000;

    @Override
    public void define(Suite suite) {
        suite.edge("zero plus one", "0", "1");
        suite.edge("one plus zero", "1", "0");
        suite.edge("one plus one", "1", "1");
        suite.edge("no carry at all", "1010", "101");
        suite.edge("only the last column carries", "101", "1");
        suite.edge("only the first column carries", "100", "100");
        suite.edge("every column carries", "111", "111");
        suite.edge("a carry runs through zeros and ones", "1011", "1");
        suite.edge("a carry stops in the middle", "10011", "1");
        suite.edge("a digit and a carry make another carry", "110", "11");
        suite.edge("the first number is longer", "110010", "11");
        suite.edge("the second number is longer", "11", "110010");
        suite.edge("zero plus a long number", "0", "1100101");
        suite.edge("the sum doesn't fit into 32 bits", "1".repeat(32), "1");
        suite.edge("the sum doesn't fit into 64 bits", "1".repeat(64), "1".repeat(64));
        suite.edge("one number is far longer", "1" + "0".repeat(80), "1");
        suite.edge("both numbers fit into an int, but not the sum", "1".repeat(31), "1".repeat(31));
        suite.edge("both numbers fit into a long, but not the sum", "1".repeat(63), "1".repeat(63));
        suite.edge("long numbers with zeros in the middle", "1" + "0".repeat(200) + "1", "11");
        suite.edge(
                "two long numbers whose digits are opposites",
                "10".repeat(100),
                "1" + "01".repeat(99));
        suite.extreme("10,000 ones plus 10,000 ones", "1".repeat(10_000), "1".repeat(10_000));
        suite.random("short numbers", 60, r -> numbers(r, r.between(1, 5), r.between(1, 5)));
        suite.random("long numbers", 20, r -> numbers(r, r.between(20, 90), r.between(20, 90)));
        suite.random("long runs of equal digits", 30, r -> input(runs(r), runs(r)));
        suite.scale("any digits", sizesUpTo(100_000), (r, n) -> numbers(r, n, n));
        suite.scale(
                "a carry runs through all digits",
                sizesUpTo(100_000),
                (r, n) -> input("1".repeat(n), "1"));
        suite.extreme("two long numbers of ones", "1".repeat(50_000), "1".repeat(50_000));
        suite.extreme("a carry runs through 2,000 digits", "1", "1".repeat(2_000));
    }

    private static Input numbers(Rand r, int digitsOfA, int digitsOfB) {
        return input(number(r, digitsOfA), number(r, digitsOfB));
    }

    private static String number(Rand r, int digits) {
        return digits == 1 ? r.pick("0", "1") : "1" + r.word(digits - 1, "01");
    }

    private static String runs(Rand r) {
        var digits = new StringBuilder("1");
        for (int runs = r.between(1, 5); runs > 0; runs--) {
            digits.append(r.pick("0", "1").repeat(r.pick(1, 7, 15, 30, 31, 32, 63, 64)));
        }
        return digits.toString();
    }

    static void valid(String a, String b) {
        requireNumber(a, "a");
        requireNumber(b, "b");
    }

    private static void requireNumber(String number, String name) {
        require(
                number.length() >= 1 && number.length() <= DIGITS_MAX,
                name + " has 1 to 100,000 digits, not " + number.length());
        require(
                number.chars().allMatch(c -> c == '0' || c == '1'),
                name + " has only the digits 0 and 1");
        require(number.equals("0") || number.startsWith("1"), name + " has no leading zeros");
    }

    static void known(String a, String b) {
        require(
                a.length() <= 10_000 && b.length() <= 10_000,
                "What if the numbers have 100,000 digits?");
    }
}
