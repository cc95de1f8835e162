import static onsite.tests.Values.*;

import java.util.Arrays;
import onsite.tests.*;

public final class Tests implements TestSuite {
    private static final String ALPHABET = "abcdefghijklmnopqrstuvwxyz";

    @Override
    public void define(Suite suite) {
        suite.edge("the target is before all letters", search("bc", "a"));
        suite.edge("the target is the first letter", search("az", "a"));
        suite.edge("the target is the last letter", search("bcc", "c"));
        suite.edge("the target is z", search("ayz", "z"));
        suite.edge("the answer is z", search("ayz", "y"));
        suite.edge("the target is missing", search("aceg", "d"));
        suite.edge("many copies of the target", search("abbbbbbbc", "b"));
        suite.random(
                "few letters",
                60,
                r -> search("bd" + r.word(r.between(0, 7), "abcde"), r.word(1, "abcdef")));
        suite.random(
                "the whole alphabet",
                40,
                r -> search("mn" + r.word(r.between(5, 80), ALPHABET), r.word(1, ALPHABET)));
        suite.scale(
                "only the last letter is greater",
                sizesUpTo(10_000),
                (r, n) -> search("m".repeat(n - 1) + "q", "m"));
        suite.scale(
                "the answer is near the middle",
                sizesUpTo(10_000),
                (r, n) -> search(r.word(n, ALPHABET), "m"));
        suite.scale(
                "the answer is far from both ends",
                doubling(12_500, 5),
                (r, n) -> search("b".repeat(3 * n / 5) + "y".repeat(2 * n / 5), "b"));
    }

    private static Input search(String text, String target) {
        String[] letters = text.split("");
        Arrays.sort(letters);
        return input(letters, target);
    }

    private static boolean isLetter(String text) {
        return text.length() == 1 && ALPHABET.contains(text);
    }

    static void valid(String[] letters, String target) {
        require(letters.length >= 2 && letters.length <= 200_000, "there are 2 to 200,000 letters");
        require(
                isLetter(target) && Arrays.stream(letters).allMatch(Tests::isLetter),
                "each string is one letter from a to z");
        for (int i = 1; i < letters.length; i++) {
            require(letters[i - 1].compareTo(letters[i]) <= 0, "letters is in ascending order");
        }
        require(!letters[0].equals(letters[letters.length - 1]), "the letters aren't all the same");
    }

    static void known(String[] letters, String target) {
        require(
                letters.length <= 10_000,
                "Linear time is too slow for many searches in 200,000 letters."
                        + " Can you do it in O(log n)?");
    }
}
