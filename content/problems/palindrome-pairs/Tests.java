import static onsite.tests.Values.*;

import java.util.Arrays;
import onsite.tests.*;

/// Random words are short and of two letters, so that many pairs match, words repeat and empty ones
/// occur.
public final class Tests implements TestSuite {
    private static final int WORDS_MAX = 100_000;
    private static final int LENGTH_MAX = 30;
    private static final int LETTERS_MAX = 500_000;
    private static final String LETTERS = "abcdefghijklmnopqrst";

    @Override
    public void define(Suite suite) {
        words(suite, "a single word that is a palindrome", "aba");
        words(suite, "a single empty word", "");
        words(suite, "two empty words", "", "");
        words(suite, "three empty words", "", "", "");
        words(suite, "an empty word and a palindrome", "", "aba");
        words(suite, "an empty word and a word that is no palindrome", "", "ab");
        words(suite, "two words that mirror each other", "ab", "ba");
        words(suite, "two equal words, a palindrome", "aa", "aa");
        words(suite, "two equal words, no palindrome", "ab", "ab");
        words(suite, "three equal words of one letter", "a", "a", "a");
        words(suite, "a mirrored word twice", "abc", "cba", "cba");
        words(suite, "one letter each, different", "a", "b");
        words(suite, "the first word is longer", "abc", "ba");
        words(suite, "the second word is longer", "ab", "cba");
        words(suite, "longer by one letter at the left end", "cab", "ba");
        words(suite, "longer by a palindrome of two letters", "abcc", "ba", "ccab");
        words(suite, "longer by something that is no palindrome", "abcd", "ba", "dcab");
        words(suite, "both ends of the longer word leave a palindrome", "aab", "ba", "baa");
        words(suite, "a word of one repeated letter and its parts", "aaa", "a", "aa");
        words(suite, "a palindrome and its first half", "abba", "ab", "ba");
        words(suite, "a palindrome and its first letter", "abba", "a");
        words(suite, "both orders of different lengths", "aba", "a", "aba");
        words(suite, "the same letters but no mirror", "abc", "acb", "bca");
        words(suite, "only the first letters mirror", "abcd", "ba");
        words(
                suite,
                "the greatest length",
                "k".repeat(LENGTH_MAX),
                "k".repeat(LENGTH_MAX - 1),
                "k");
        words(
                suite,
                "two of the longest words mirror each other",
                "a".repeat(LENGTH_MAX - 1) + "b",
                "b" + "a".repeat(LENGTH_MAX - 1));
        words(suite, "a word has the Java hash code of another's mirror", "xcwbqbx", "tirmvhs");
        words(
                suite,
                "a word has the Java hash code of its own mirror",
                "xcwbqbxtirmvhs",
                "xcwbqbxtirmvhsa",
                "a",
                "");
        suite.random("two letters", 60, r -> input((Object) r.words(r.between(1, 10), 0, 4, "ab")));
        suite.random(
                "three letters", 20, r -> input((Object) r.words(r.between(20, 40), 0, 5, "abc")));
        suite.random("long words that almost mirror each other", 40, Tests::nearMisses);
        suite.scale("few mirrors, one word many times", sizesUpTo(20_000), Tests::few);
        suite.extreme("47,000 copies each of a word and its mirror", copies("ab", "ba"));
        suite.extreme("47,000 copies each of an empty word and a letter", copies("", "a"));
    }

    private static void words(Suite suite, String reason, String... words) {
        suite.edge(reason, input((Object) words));
    }

    /// Every tenth word mirrors an earlier one, with a letter repeated at one end. After these n
    /// words, one word comes so often that the largest answer needs more than 32 bits.
    private static Input few(Rand r, int n) {
        String[] words = new String[n + n * 7 / 2];
        Arrays.fill(words, n, words.length, "z");
        for (int i = 0; i < n; i++) {
            if (i % 10 == 9) {
                String mirrored =
                        new StringBuilder(words[r.between(0, i - 1)]).reverse().toString();
                String repeated = "a".repeat(r.between(0, 3));
                words[i] = r.chance(0.5) ? mirrored + repeated : repeated + mirrored;
                words[i] = words[i].substring(0, Math.min(LENGTH_MAX, words[i].length()));
            } else {
                words[i] = r.word(8, LETTERS);
            }
        }
        return input((Object) words);
    }

    /// Both parts of one long palindrome, cut at several places; some have one letter changed.
    private static Input nearMisses(Rand r) {
        String half = r.word(r.between(8, 25), r.pick("ab", "aaaz", LETTERS));
        String whole = half + r.word(r.between(0, 1), "az") + new StringBuilder(half).reverse();
        int n = whole.length();
        String[] words = new String[12];
        for (int i = 0; i < words.length; i += 2) {
            var changed = new StringBuilder(whole);
            if (r.chance(0.5)) {
                changed.setCharAt(r.between(0, n - 1), 'q');
            }
            int cut = r.between(Math.max(0, n - LENGTH_MAX), Math.min(n, LENGTH_MAX));
            words[i] = changed.substring(0, cut);
            words[i + 1] = changed.substring(cut);
        }
        return input((Object) words);
    }

    private static Input copies(String first, String second) {
        String[] words = new String[94_000];
        Arrays.setAll(words, i -> i % 2 == 0 ? first : second);
        return input((Object) words);
    }

    static void valid(String[] words) {
        require(
                words.length >= 1 && words.length <= WORDS_MAX,
                "words has 1 to 100,000 words, not " + words.length);
        for (String word : words) {
            require(
                    word.length() <= LENGTH_MAX,
                    "a word has 0 to 30 letters, not " + word.length());
            require(
                    word.chars().allMatch(c -> c >= 'a' && c <= 'z'),
                    "a word has only the letters a to z, unlike '" + word + "'");
        }
        int letters = Arrays.stream(words).mapToInt(String::length).sum();
        require(
                letters <= LETTERS_MAX,
                "all words together have at most 500,000 letters, not " + letters);
    }
}
