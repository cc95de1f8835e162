import static onsite.tests.Values.*;

import java.util.Arrays;
import onsite.tests.*;

public final class Tests implements TestSuite {
    private static final int NODES_MAX = 1_000;
    private static final int DIGITS_MAX = 31;

    @Override
    public void define(Suite suite) {
        suite.edge("a single 1", list(1));
        suite.edge("two", list(1, 0));
        suite.edge("three", list(1, 1));
        suite.edge("reads differently backward", list(1, 1, 0));
        suite.edge("ends with zeros", list(1, 0, 0, 0));
        suite.edge("only the last digit is 1", list(0, 0, 0, 1));
        suite.edge("zeros only", list(0, 0, 0, 0, 0));
        suite.edge("ones only", list(1, 1, 1, 1, 1, 1));
        suite.edge("reads the same in both directions", list(1, 0, 1, 0, 1));
        suite.edge("the largest number", list(ones(31)));
        suite.edge("the largest number, with leading zeros", list(padded(50, ones(31))));
        suite.edge("one 1, then 30 zeros", list(padded(0, first(31))));
        suite.edge("just beyond exact floats", list(padded(3, firstAndLast(25))));
        suite.edge("64 leading zeros", list(padded(64, 1, 0, 1)));
        suite.edge("the largest number in the longest list", list(padded(969, ones(31))));
        suite.random("short numbers", 30, r -> number(r, r.between(1, 8), 0));
        suite.random("long numbers", 30, r -> number(r, r.between(20, DIGITS_MAX), 0));
        suite.random("leading zeros", 20, r -> number(r, r.between(1, 31), r.between(1, 40)));
        suite.scale(
                "many leading zeros",
                doubling(NODES_MAX / 16, 5),
                (r, n) -> number(r, DIGITS_MAX, n - DIGITS_MAX));
        suite.scale("only ones", ints(4, 8, 15, 30), (r, n) -> input(list(ones(n))));
    }

    private static int[] ones(int digits) {
        int[] ones = new int[digits];
        Arrays.fill(ones, 1);
        return ones;
    }

    /// A 1 and then zeros.
    private static int[] first(int digits) {
        int[] number = new int[digits];
        number[0] = 1;
        return number;
    }

    private static int[] firstAndLast(int digits) {
        int[] number = first(digits);
        number[digits - 1] = 1;
        return number;
    }

    private static int[] padded(int zeros, int... digits) {
        int[] padded = new int[zeros + digits.length];
        System.arraycopy(digits, 0, padded, zeros, digits.length);
        return padded;
    }

    private static Input number(Rand r, int digits, int zeros) {
        return input(list(padded(zeros, r.ints(digits, 0, 1))));
    }

    static void valid(ListValue head) {
        int[] digits = head.values();
        require(digits.length >= 1 && digits.length <= NODES_MAX, "the list has 1 to 1,000 nodes");
        require(head.cycle() < 0, "the list has no cycle");
        requireAll(digits, 0, 1, "head");
        for (int i = 0; i < digits.length - DIGITS_MAX; i++) {
            require(digits[i] == 0, "the number is at most 2,147,483,647");
        }
    }

    static void known(ListValue head) {
        require(
                head.values().length <= 30,
                "What if the list has up to 1,000 nodes, and the number still fits into an int?");
    }
}
