import static onsite.tests.Values.*;

import onsite.tests.*;

public final class Tests implements TestSuite {
    private static final int LENGTH_MAX = 200_000;

    @Override
    public void define(Suite suite) {
        suite.edge("the same letter", "a", "a");
        suite.edge("two different letters", "a", "b");
        suite.edge("a single backspace in each", "#", "#");
        suite.edge("a backspace and a letter", "#", "a");
        suite.edge("a letter and a backspace", "a", "#");
        suite.edge("no backspaces, equal", "abc", "abc");
        suite.edge("no backspaces, the first letter differs", "abc", "xbc");
        suite.edge("no backspaces, the last letter differs", "abc", "abx");
        suite.edge("s has one more letter at the start", "xab", "ab");
        suite.edge("t has one more letter at the start", "ab", "xab");
        suite.edge("s has one more letter at the end", "abx", "ab");
        suite.edge("t has one more letter at the end", "ab", "abx");
        suite.edge("the same letters in another order", "ab", "ba");
        suite.edge("two backspaces in a row", "abc##", "a");
        suite.edge("backspaces and letters in turn", "a#b#c#d", "d");
        suite.edge("a backspace between two others and their letters", "ab#c##", "x#");
        suite.edge("more backspaces than letters", "ab####c", "c");
        suite.edge("backspaces at the start don't delete later letters", "##ab", "ab");
        suite.edge("backspaces at the start of the second one", "b", "##ab");
        suite.edge("the rest of s is deleted", "xy##ab", "ab");
        suite.edge("the rest of t is deleted", "ab", "x#y#ab");
        suite.edge("both delete a different letter", "ax#b", "ay#b");
        suite.edge("deleted letters are the same, the others aren't", "xc#", "yc#");
        suite.edge("the same length, but one backspace less", "ab#c", "abxc");
        suite.edge("different texts with the same hash code", "rnhtnbqh", "gzfgtwso");
        suite.edge("256 backspaces in a row", "a" + "b".repeat(256) + "#".repeat(256), "a");
        suite.edge("a Thue-Morse text and its opposite", thueMorse("ab"), thueMorse("ba"));
        suite.random("two letters", 80, r -> twice(r, r.between(1, 9), "ab#"));
        suite.random("almost the same text", 40, r -> retyped(r, r.between(2, 30)));
        suite.random("one letter in a long text may differ", 30, Tests::oneLetter);
        suite.scale(
                "a long text with long corrections",
                including(200, sizesUpTo(LENGTH_MAX)),
                Tests::corrected);
        suite.extreme(
                "the longest texts differ only in the middle",
                "a".repeat(LENGTH_MAX),
                "a".repeat(100_000) + "b" + "a".repeat(99_999));
        suite.extreme(
                "more backspaces than 100,000",
                "a".repeat(99_998) + "#".repeat(100_001) + "b",
                "b");
        suite.extreme(
                "200 letters that differ only in the middle",
                "a".repeat(200),
                "a".repeat(100) + "b" + "a".repeat(99));
        suite.extreme("130 backspaces for 69 letters", "a".repeat(69) + "#".repeat(130) + "b", "b");
    }

    private static Input twice(Rand r, int length, String alphabet) {
        return input(r.word(length, alphabet), r.word(r.between(1, length), alphabet));
    }

    /// Both type the same word with different mistakes, and sometimes one ends with another letter.
    private static Input retyped(Rand r, int length) {
        String word = r.word(length, "abc");
        return input(withMistakes(r, word), withMistakes(r, word) + (r.chance(0.3) ? "a" : ""));
    }

    private static String withMistakes(Rand r, String word) {
        var typed = new StringBuilder();
        for (char letter : word.toCharArray()) {
            int mistakes = r.chance(0.3) ? r.between(1, 3) : 0;
            typed.append(r.word(mistakes, "abc")).append("#".repeat(mistakes)).append(letter);
        }
        return typed.toString();
    }

    /// A third of s stays, a third is deleted, and the last third consists of backspaces.
    private static Input corrected(Rand r, int n) {
        String text = r.word(n / 3, "abcdefghij");
        return input(text + r.word(n / 3, "xyz") + "#".repeat(n / 3), text + "x#".repeat(n / 3));
    }

    private static String thueMorse(String letters) {
        var text = new StringBuilder();
        for (int i = 0; i < 1_024; i++) {
            text.append(letters.charAt(Integer.bitCount(i) % 2));
        }
        return text.toString();
    }

    private static Input oneLetter(Rand r) {
        String before = r.word(r.between(10, 80), "abc");
        String after = r.word(r.between(10, 80), "abc");
        return input(
                withMistakes(r, before + "a" + after),
                withMistakes(r, before + r.word(1, "abc") + after));
    }

    static void valid(String s, String t) {
        requireKeys(s, "s");
        requireKeys(t, "t");
    }

    static void known(String s, String t) {
        require(s.length() <= 200 && t.length() <= 200, "What if a string has 200,000 characters?");
    }

    private static void requireKeys(String keys, String name) {
        require(
                keys.length() >= 1 && keys.length() <= LENGTH_MAX,
                name + " has 1 to 200,000 characters, not " + keys.length());
        require(
                keys.chars().allMatch(c -> c == '#' || c >= 'a' && c <= 'z'),
                name + " contains only lowercase English letters and #");
    }
}
