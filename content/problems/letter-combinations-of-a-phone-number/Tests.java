import static onsite.tests.Values.*;

import onsite.tests.*;

/// The size of a scale test is the number of letters in its answer: k digits with four letters each
/// make 4^k words of k letters.
public final class Tests implements TestSuite {
    private static final int DIGITS_MAX = 8;

    @Override
    public void define(Suite suite) {
        for (String digit : "23456789".split("")) {
            suite.edge("only the key " + digit, digit);
        }
        suite.edge("the same key twice", "22");
        suite.edge("the same key three times", "777");
        suite.edge("a key with three letters, then one with four", "27");
        suite.edge("a key with four letters, then one with three", "92");
        suite.edge("the same keys in the other order", "29");
        suite.edge("neighboring keys", "345");
        suite.edge("a key comes back", "828");
        suite.edge("four digits", "7869");
        suite.edge("five digits", "23456");
        suite.extreme("every key once", "94726385");
        suite.extreme("the same key eight times", "88888888");
        suite.random("short", 30, r -> input(r.word(r.between(1, 4), "23456789")));
        suite.random("longer", 5, r -> input(r.word(5, "23456789")));
        suite.scale(
                "four letters on each key",
                new int[] {1_024, 5_120, 24_576, 114_688, 524_288},
                Tests::fourLetters);
    }

    private static Input fourLetters(Rand r, int n) {
        int digits = 1;
        while (digits << 2 * digits < n) {
            digits++;
        }
        return input(r.word(digits, "79"));
    }

    static void valid(String digits) {
        require(
                !digits.isEmpty() && digits.length() <= DIGITS_MAX,
                "digits has 1 to 8 characters, not " + digits.length());
        require(
                digits.chars().allMatch(c -> c >= '2' && c <= '9'),
                "digits has only digits from 2 to 9, unlike '" + digits + "'");
    }

    static void known(String digits) {
        require(digits.length() <= 4, "What if there are 8 digits?");
    }
}
