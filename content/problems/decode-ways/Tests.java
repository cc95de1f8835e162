import static onsite.tests.Values.*;

import onsite.tests.*;

public final class Tests implements TestSuite {
    private static final int LENGTH_MAX = 10_000;

    /// Each choice between two ways doubles the result, which has to fit into 32 bits.
    private static final int CHOICES = 30;

    @Override
    public void define(Suite suite) {
        suite.edge("a single digit", "7");
        suite.edge("a single zero", "0");
        suite.edge("the smallest letter with two digits", "10");
        suite.edge("two letters or one", "11");
        suite.edge("twenty", "20");
        suite.edge("the last letter of the alphabet", "26");
        suite.edge("one more than the last letter", "27");
        suite.edge("thirty isn't a letter", "30");
        suite.edge("ninety-nine", "99");
        suite.edge("a leading zero", "06");
        suite.edge("a leading zero before a valid pair", "012");
        suite.edge("a zero inside", "2101");
        suite.edge("a digit after a zero", "109");
        suite.edge("two zeros in a row", "1001");
        suite.edge("a zero takes the digit before it", "1210");
        suite.edge("a zero at the end that nothing matches", "1230");
        suite.edge("pairs of tens only", "101010");
        suite.edge("every pair is a letter", "1111111");
        suite.edge("pairs up to 26 and beyond", "22262728");
        suite.edge("ones only", "1".repeat(25));
        suite.edge("no way at the start, and countless ways after it", "30" + "1".repeat(98));
        suite.edge("100 digits with one way", "1020".repeat(25));
        suite.edge("100 digits, only the last has no letter", "9".repeat(99) + "0");
        suite.extreme("the most ways that fit into 32 bits", "1".repeat(45));
        suite.random("small digits", 60, r -> input(r.word(r.between(1, 10), "0123")));
        suite.random("ones and twos", 20, r -> input(r.word(r.between(5, 20), "12")));
        suite.random("all digits", 30, r -> input(r.word(r.between(3, 20), "0123456789")));
        suite.random("no zeros", 20, r -> input(r.word(r.between(3, 20), "1234567")));
        suite.random("encoded messages", 40, Tests::encoded);
        suite.extreme("100 digits with many ways", "127".repeat(30) + "9".repeat(10));
        suite.scale("many ways", doubling(LENGTH_MAX / 16, 5), Tests::manyWays);
        suite.scale(
                "no way, because of the end",
                ints(25, 50, 100, 256, 512),
                (r, n) -> input("1".repeat(n - 2) + "00"));
        suite.extreme("a zero ends a long run of ones and twos", "12".repeat(23) + "0");
        suite.extreme(
                "two long runs whose ways multiply", "1".repeat(22) + "10" + "2".repeat(22) + "7");
    }

    /// Each 12 can be one letter or two. The digits from 7 to 9 are always letters of their own.
    private static Input manyWays(Rand r, int n) {
        var s = new StringBuilder();
        for (int choice = 0; choice < CHOICES; choice++) {
            s.append("12").append(r.word(n / CHOICES - 2, "789"));
        }
        return input(s + r.word(n - s.length(), "789"));
    }

    private static Input encoded(Rand r) {
        var s = new StringBuilder();
        for (int left = r.between(6, 12); left > 0; left--) {
            s.append(r.chance(0.2) ? r.pick(10, 20) : r.between(1, 26));
        }
        return input(s.toString());
    }

    static void valid(String s) {
        require(
                !s.isEmpty() && s.length() <= LENGTH_MAX,
                "s has 1 to 10,000 digits, not " + s.length());
        require(s.chars().allMatch(c -> c >= '0' && c <= '9'), "s has only the digits 0 to 9");
        long[] ways = new long[s.length() + 1];
        ways[0] = 1;
        for (int i = 1; i <= s.length(); i++) {
            ways[i] = s.charAt(i - 1) == '0' ? 0 : ways[i - 1];
            if (i > 1 && s.substring(i - 2, i).matches("1.|2[0-6]")) {
                ways[i] = Math.min(1L << 32, ways[i] + ways[i - 2]);
            }
        }
        require(ways[s.length()] <= Integer.MAX_VALUE, "the result is at most 2,147,483,647");
    }

    static void known(String s) {
        require(s.length() <= 100, "What if there are 10,000 digits?");
    }
}
