import static onsite.tests.Values.*;

import onsite.tests.*;

public final class Tests implements TestSuite {
    private static final int LENGTH_MAX = 5_000;

    @Override
    public void define(Suite suite) {
        suite.edge("a single letter", "a");
        suite.edge("two equal letters", "bb");
        suite.edge("two different letters", "ab");
        suite.edge("three letters, a palindrome", "aba");
        suite.edge("all letters are different", "abcdefg");
        suite.edge("all letters are equal, odd length", "aaaaa");
        suite.edge("all letters are equal, even length", "aaaaaa");
        suite.edge("only odd lengths", "racecar");
        suite.edge("nested palindromes of even length", "abccba");
        suite.edge("at the start", "abbaxyz");
        suite.edge("at the end", "xyzabba");
        suite.edge("the same palindrome twice", "abaxaba");
        suite.edge("palindromes overlap", "ababa");
        suite.edge("first and last letter match, but not the inside", "abcda");
        suite.edge("long equal ends around a mismatch", "a".repeat(70) + "bc" + "a".repeat(70));
        suite.edge(
                "the whole alphabet, forward and backward",
                "abcdefghijklmnopqrstuvwxyzyxwvutsrqponmlkjihgfedcba");
        suite.random("two letters", 60, r -> input(r.word(r.between(1, 11), "ab")));
        suite.random("three letters", 30, r -> input(r.word(r.between(5, 11), "abc")));
        suite.random("palindromes inside palindromes", 40, Tests::mirrored);
        suite.scale(
                "one letter", including(1_000, sizesUpTo(4_000)), (r, n) -> input("a".repeat(n)));
        suite.scale(
                "alternating letters",
                including(1_000, sizesUpTo(4_000)),
                (r, n) -> input("ab".repeat(n / 2)));
        suite.extreme("a part has the same polynomial hash as its reverse", hashedLikeItsReverse());
    }

    private static Input mirrored(Rand r) {
        var text = new StringBuilder(r.word(2, "abz"));
        while (text.length() < 30) {
            var end = new StringBuilder(text.substring(r.between(0, text.length() / 2)));
            text.append(r.word(r.between(0, 2), "abz")).append(end.reverse());
        }
        return input(text.toString());
    }

    /// The middle part minus its reverse is a product of factors 1 - x^k, which is 0 modulo 2^64
    /// for every odd x.
    private static String hashedLikeItsReverse() {
        int[] product = new int[352];
        product[0] = 1;
        for (int k : ints(1, 2, 4, 8, 16, 32, 32, 32, 32, 64, 128)) {
            for (int i = product.length - 1; i >= k; i--) {
                product[i] -= product[i - k];
            }
        }
        var middle = new StringBuilder();
        for (int coefficient : product) {
            middle.append((char) ('a' + Math.max(0, coefficient)));
        }
        return "z".repeat(176) + middle + "z".repeat(176);
    }

    static void valid(String s) {
        require(
                !s.isEmpty() && s.length() <= LENGTH_MAX,
                "s has 1 to 5,000 letters, not " + s.length());
        require(
                s.chars().allMatch(c -> c >= 'a' && c <= 'z'),
                "s has only lowercase letters from a to z");
    }

    static void known(String s) {
        require(s.length() <= 1_000, "What if the string has 5,000 letters?");
    }
}
