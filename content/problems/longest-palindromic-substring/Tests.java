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
        suite.edge("the whole string, odd length", "racecar");
        suite.edge("the whole string, even length", "abccba");
        suite.edge("at the start, odd length", "abaxyz");
        suite.edge("at the start, even length", "abbaxyz");
        suite.edge("at the end, odd length", "xyzaba");
        suite.edge("at the end, even length", "xyzabba");
        suite.edge("the longest is even, a shorter one is odd", "abacddc");
        suite.edge("the longest is odd, a shorter one is even", "abbacdedc");
        suite.edge("the reverse contains the same letters elsewhere", "abcxba");
        suite.edge("first and last letter match, but not the inside", "abcda");
        suite.edge("the letters of a longer palindrome aren't adjacent", "axbyczbwa");
        suite.edge("uppercase and lowercase differ", "abBA");
        suite.edge("digits", "2002x1221");
        suite.edge("the ends have the same hash code when read inward", "rnhtnbqhoswtgfzg");
        suite.edge("the halves have the same hash code when read outward", "hqbnthnrgzfgtwso");
        suite.random("two letters", 60, r -> input(r.word(r.between(1, 14), "ab")));
        suite.random("three letters", 30, r -> input(r.word(r.between(5, 18), "abc")));
        suite.random("a palindrome inside", 20, Tests::hidden);
        suite.random("a long palindrome with one letter changed", 30, Tests::flawed);
        suite.random("palindromes that overlap", 30, Tests::overlapping);
        suite.scale(
                "one letter", including(1_000, sizesUpTo(4_000)), (r, n) -> input("a".repeat(n)));
        suite.scale("no long palindrome", including(1_000, sizesUpTo(4_000)), Tests::interrupted);
        suite.extreme("a string with the same hash as its reverse", thueMorse(512));
        suite.extreme("a long Thue-Morse string", thueMorse(2_048));
        suite.extreme(
                "a long palindrome at the very end", "abc".repeat(100) + "xy".repeat(100) + "x");
    }

    private static Input hidden(Rand r) {
        String half = r.word(r.between(1, 4), "abcd");
        var back = new StringBuilder(half).reverse();
        String middle = r.chance(0.5) ? "" : "e";
        return input(r.word(r.between(0, 5), "abcd") + half + middle + back + r.word(3, "abcd"));
    }

    /// Two long runs of one letter that different letters separate: most substrings look like
    /// palindromes until you get to the middle.
    private static Input interrupted(Rand r, int n) {
        String run = "a".repeat(n / 2 - 1);
        return input(run + "bc" + run);
    }

    private static String thueMorse(int n) {
        var text = new StringBuilder();
        for (int i = 0; i < n; i++) {
            text.append(Integer.bitCount(i) % 2 == 0 ? 'a' : 'b');
        }
        return text.toString();
    }

    private static Input flawed(Rand r) {
        String half = r.word(r.between(8, 50), "abc");
        var s = new StringBuilder(half).reverse().append(r.pick("", "a")).append(half);
        s.setCharAt(r.between(0, s.length() - 1), 'd');
        return input(s.toString());
    }

    /// Mirrors some of its end again and again.
    private static Input overlapping(Rand r) {
        var s = new StringBuilder(r.word(4, "abc"));
        while (s.length() < 50) {
            var end = new StringBuilder(s.substring(r.between(0, s.length() - 1)));
            s.append(r.word(r.between(0, 1), "abc")).append(end.reverse());
        }
        return input(s.toString());
    }

    static void valid(String s) {
        require(
                !s.isEmpty() && s.length() <= LENGTH_MAX,
                "s has 1 to 5,000 characters, not " + s.length());
        require(
                s.chars().allMatch(c -> c < 128 && Character.isLetterOrDigit(c)),
                "s has only letters and digits");
    }

    static void known(String s) {
        require(s.length() <= 1_000, "What if the string has 5,000 characters?");
    }

    static void check(String s, String expected, String actual) {
        require(s.contains(actual), "'" + actual + "' isn't a substring of s");
        require(
                new StringBuilder(actual).reverse().toString().equals(actual),
                "'" + actual + "' isn't a palindrome");
        require(
                actual.length() >= expected.length(),
                "there is a palindrome of length "
                        + expected.length()
                        + ", but the answer has length "
                        + actual.length());
    }
}
