import static onsite.tests.Values.*;

import onsite.tests.*;

public final class Tests implements TestSuite {
    private static final int LENGTH_MAX = 500;
    private static final String DIGITS = "0123456789";

    @Override
    public void define(Suite suite) {
        suite.edge("one equal digit", "7", "7");
        suite.edge("one different digit", "7", "8");
        suite.edge("only zeros match", "010", "200");
        suite.edge("equal strings", "4096", "4096");
        suite.edge("one digit against several copies", "5", "555");
        suite.edge("several copies against one digit", "555", "5");
        suite.edge("the same digits in reverse", "1593", "3951");
        suite.edge("the matches are spread out", "31415", "93949");
        suite.edge("small digits beat the largest one", "9444", "4449");
        suite.edge("one large digit beats many small ones", "11119", "91111");
        suite.random("three digits", 50, r -> pair(r, r.between(1, 7), r.between(1, 7), "149"));
        suite.random("all digits", 60, r -> pair(r, r.between(4, 9), r.between(4, 9), DIGITS));
        suite.random("short and long", 10, r -> pair(r, 3, r.between(12, 30), DIGITS));
        suite.scale("long strings", doubling(31, 5), (r, n) -> pair(r, n, n, DIGITS));
        suite.extreme("the largest sum", "9".repeat(LENGTH_MAX), "9".repeat(LENGTH_MAX));
        suite.extreme("nothing in common", "12".repeat(100), "34".repeat(100));
        suite.extreme("the only match is far away", "7" + "1".repeat(199), "2".repeat(199) + "7");
    }

    private static Input pair(Rand r, int firstLength, int secondLength, String alphabet) {
        return input(r.word(firstLength, alphabet), r.word(secondLength, alphabet));
    }

    static void valid(String first, String second) {
        require(first.matches("[0-9]{1,500}"), "first consists of 1 to 500 digits");
        require(second.matches("[0-9]{1,500}"), "second consists of 1 to 500 digits");
    }
}
