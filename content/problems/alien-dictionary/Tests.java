import static onsite.tests.Values.*;

import java.util.Arrays;
import onsite.tests.*;

/// Scale tests draw words over the usual alphabet, sort them, and then rename the letters.
public final class Tests implements TestSuite {
    private static final int WORDS_MAX = 50_000;
    private static final int LENGTH_MAX = 100;
    private static final int LETTERS_MAX = 500_000;
    private static final String ALPHABET = "abcdefghijklmnopqrstuvwxyz";
    private static final String KEYBOARD = "qwertyuiopasdfghjklzxcvbnm";

    @Override
    public void define(Suite suite) {
        suite.edge("one word of one letter", words("x"));
        suite.edge("one word", words("hello"));
        suite.edge("the same word twice", words("ab ab"));
        suite.edge("two letters in reverse order", words("b a"));
        suite.edge("a word and its prefix, the prefix first", words("ab abc"));
        suite.edge("a word and its prefix, the prefix last", words("abc ab"));
        suite.edge("a prefix comes last after other words", words("b ba bc b"));
        suite.edge("a contradiction between two letters", words("a b a"));
        suite.edge("a contradiction between three letters", words("a b c a"));
        suite.edge("a contradiction between later letters", words("xa xb ya yb yc yb"));
        suite.edge("a contradiction that doesn't concern all letters", words("d e fa fb fa"));
        suite.edge("only the first difference counts", words("ab ba"));
        suite.edge("letters after the difference would contradict", words("abc bca cab"));
        suite.edge("a letter that's in no pair", words("za zb"));
        suite.edge("all letters but two are in no pair", words("wxyz wxzy"));
        suite.edge("two independent pairs", words("ac ad bc"));
        suite.edge("the same pair again and again", words("ab ac bb bc cb cc"));
        suite.edge("the second word is longer and differs", words("b abc"));
        suite.edge("the first word is longer and differs", words("bcd a"));
        suite.edge("the difference is at the last letter", words("aab aaa"));
        suite.edge("two letters have to wait for a third", words("ca cb a c"));
        suite.edge("two ways to the last letter", words("da db a c ba bc"));
        suite.edge("a contradiction between six letters", words("d b f a e c d"));
        suite.edge(
                "a contradiction spread over many pairs", words("ab ac bc bd cd ce de df ef eb"));
        suite.edge("a short and a long way to a letter", words("fe fa ee ed ec eb ea"));
        suite.edge(
                "long words differ at the last letter",
                words("a".repeat(99) + "b " + "a".repeat(100)));
        suite.edge("a long word, then its prefix", words("a".repeat(100) + " " + "a".repeat(99)));
        suite.random("sorted, few letters", 40, r -> sorted(r, r.between(2, 12), 4, 3));
        suite.random("sorted, more letters", 20, r -> sorted(r, r.between(4, 20), 6, 5));
        suite.random("almost sorted", 25, Tests::almostSorted);
        suite.random("any order", 20, r -> input((Object) r.words(r.between(2, 4), 1, 3, "abcd")));
        suite.random("many words, almost sorted", 30, Tests::oneMoved);
        suite.scale(
                "ten letters per word",
                including(1_000, sizesUpTo(LETTERS_MAX)),
                (r, n) -> large(r, n / 10, 10));
        suite.scale(
                "a hundred letters per word",
                including(10_000, sizesUpTo(LETTERS_MAX)),
                (r, n) -> large(r, n / 100, 100));
        suite.extreme("all 26 letters in one chain", words(String.join(" ", KEYBOARD.split(""))));
        suite.extreme(
                "a contradiction between 26 letters", words(KEYBOARD.replaceAll(".", "$0 ") + "q"));
        suite.extreme(
                "only the last of 50,000 words contradicts",
                words("a " + "b ".repeat(49_998) + "a"));
        suite.extreme(
                "only the last of 100 words contradicts", words("a " + "b ".repeat(98) + "a"));
    }

    /// Words with a space between them, as the only argument.
    private static Input words(String words) {
        return input((Object) words.split(" "));
    }

    private static Input sorted(Rand r, int n, int letters, int longest) {
        return input((Object) sortedWords(r, n, letters, longest));
    }

    private static String[] sortedWords(Rand r, int n, int letters, int longest) {
        String[] words = r.words(n, 1, longest, ALPHABET.substring(0, letters));
        Arrays.sort(words);
        return renamed(r, words, letters);
    }

    private static Input almostSorted(Rand r) {
        String[] words = sortedWords(r, r.between(3, 8), 5, 3);
        int i = r.between(1, words.length - 1);
        String moved = words[i];
        words[i] = words[i - 1];
        words[i - 1] = moved;
        return input((Object) words);
    }

    private static Input large(Rand r, int n, int length) {
        String[] words = r.words(n, length, length, ALPHABET);
        Arrays.sort(words);
        return input((Object) renamed(r, words, ALPHABET.length()));
    }

    /// Replaces each of the first letters of the alphabet by another one of them.
    private static String[] renamed(Rand r, String[] words, int letters) {
        int[] name = r.permutation(letters);
        String[] renamed = new String[words.length];
        for (int i = 0; i < words.length; i++) {
            char[] word = words[i].toCharArray();
            for (int j = 0; j < word.length; j++) {
                word[j] = (char) ('a' + name[word[j] - 'a']);
            }
            renamed[i] = new String(word);
        }
        return renamed;
    }

    private static Input oneMoved(Rand r) {
        String[] words = sortedWords(r, r.between(10, 30), 5, 6);
        words[r.between(0, words.length - 1)] = r.pick(words);
        return input((Object) words);
    }

    static void valid(String[] words) {
        require(
                words.length >= 1 && words.length <= WORDS_MAX,
                "words has 1 to 50,000 words, not " + words.length);
        int letters = 0;
        for (String word : words) {
            require(
                    !word.isEmpty() && word.length() <= LENGTH_MAX,
                    "each word has 1 to 100 letters, not " + word.length());
            require(
                    word.chars().allMatch(c -> c >= 'a' && c <= 'z'),
                    "words have only letters from a to z, unlike '" + word + "'");
            letters += word.length();
        }
        require(
                letters <= LETTERS_MAX,
                "the words have at most 500,000 letters in total, not " + letters);
    }

    static void known(String[] words) {
        require(words.length <= 100, "What if there are 50,000 words?");
    }

    static void check(String[] words, String expected, String actual) {
        if (expected.isEmpty()) {
            require(actual.isEmpty(), "no alphabet fits this list, so return an empty string");
            return;
        }
        require(!actual.isEmpty(), "there is an alphabet, but the answer is an empty string");
        for (char letter : actual.toCharArray()) {
            require(expected.indexOf(letter) >= 0, "no word contains the letter '" + letter + "'");
            require(
                    actual.indexOf(letter) == actual.lastIndexOf(letter),
                    "the answer contains the letter '" + letter + "' twice");
        }
        for (char letter : expected.toCharArray()) {
            require(actual.indexOf(letter) >= 0, "the letter '" + letter + "' is missing");
        }
        for (int i = 1; i < words.length; i++) {
            int at = Arrays.mismatch(words[i - 1].toCharArray(), words[i].toCharArray());
            if (at >= 0 && at < words[i - 1].length()) {
                char first = words[i - 1].charAt(at);
                char second = words[i].charAt(at);
                require(
                        actual.indexOf(first) < actual.indexOf(second),
                        "'" + first + "' has to come before '" + second + "'");
            }
        }
    }
}
