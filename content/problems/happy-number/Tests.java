import static onsite.tests.Values.*;

import onsite.tests.*;

public final class Tests implements TestSuite {
    @Override
    public void define(Suite suite) {
        suite.edge("a one-digit number that isn't happy", 2);
        suite.edge("a one-digit number that leads to 1", 7);
        suite.edge("another one-digit number", 9);
        suite.edge("one step to 1", 10);
        suite.edge("one step to 1, with many zeros", 1_000_000_000);
        suite.edge("a happy number takes two steps", 13);
        suite.edge("zeros at the end", 49_000);
        suite.edge("a happy number takes six steps", 356);
        suite.edge("a happy number takes seven steps", 78_999);
        suite.edge("adding the digits without squaring them leads to 1", 55);
        suite.edge("the number is on the cycle", 145);
        suite.edge("the number leads into the cycle", 3);
        suite.edge("zeros between other digits", 100_003);
        suite.edge("the largest sum", 1_999_999_999);
        suite.edge("the largest number", Integer.MAX_VALUE);
        suite.edge("a happy number passes through 7", 1_112);
        for (int n = 11; n <= 162; n++) {
            suite.edge("the number " + n, n);
        }
        suite.random(
                "small digits",
                150,
                r -> input(Integer.parseInt("1" + r.word(r.between(3, 9), "011123"))));
        suite.random("small numbers", 40, r -> input(r.between(1, 100)));
        suite.random("any number", 40, r -> input(r.between(1, Integer.MAX_VALUE)));
        suite.random("nine large digits", 40, r -> input(Integer.parseInt(r.word(9, "678999"))));
        suite.random("three digits", 40, r -> input(r.between(100, 999)));
        suite.scale("numbers with n digits", doubling(1, 4), Tests::withDigits);
    }

    private static Input withDigits(Rand r, int digits) {
        return input(Integer.parseInt(r.word(digits, "123456789")));
    }

    static void valid(int n) {
        require(n >= 1, "n is positive, not " + n);
    }
}
