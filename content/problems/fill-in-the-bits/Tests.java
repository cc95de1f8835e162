import static onsite.tests.Values.*;

import onsite.tests.*;

/// The size of a scale test is the number of characters in its answer.
public final class Tests implements TestSuite {
    private static final int LENGTH_MAX = 30;
    private static final int UNREADABLE_MAX = 12;

    @Override
    public void define(Suite suite) {
        suite.edge("one zero", "0");
        suite.edge("one one", "1");
        suite.edge("one question mark", "?");
        suite.edge("two question marks", "??");
        suite.edge("only the first bit is unreadable", "?10");
        suite.edge("only the last bit is unreadable", "10?");
        suite.edge("leading zeros", "00?0");
        suite.edge("nothing is readable", "?????");
        suite.random("short messages", 40, r -> input(r.word(r.between(1, 6), "01?")));
        suite.random("longer messages", 20, r -> input(r.word(r.between(7, 10), "01?")));
        suite.extreme("the longest readable message", "110".repeat(10));
        suite.extreme(
                "both ends of the longest message are unreadable", "?" + "01".repeat(14) + "?");
        suite.extreme("twelve question marks in a row", "?".repeat(UNREADABLE_MAX));
        suite.scale("more and more question marks", doubling(LENGTH_MAX << 8, 5), Tests::longest);
    }

    private static Input longest(Rand r, int characters) {
        int unreadable = 31 - Integer.numberOfLeadingZeros(Math.max(1, characters / LENGTH_MAX));
        char[] pattern = r.word(LENGTH_MAX, "01").toCharArray();
        for (int i : r.distinctInts(unreadable, 0, LENGTH_MAX - 1)) {
            pattern[i] = '?';
        }
        return input(new String(pattern));
    }

    static void valid(String pattern) {
        require(
                !pattern.isEmpty() && pattern.length() <= LENGTH_MAX,
                "pattern has 1 to 30 characters, not " + pattern.length());
        require(pattern.matches("[01?]*"), "pattern contains only 0, 1 and ?");
        require(
                pattern.chars().filter(c -> c == '?').count() <= UNREADABLE_MAX,
                "at most 12 characters are ?");
    }
}
