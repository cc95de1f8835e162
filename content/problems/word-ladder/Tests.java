import static onsite.tests.Values.*;

import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.regex.Pattern;
import onsite.tests.*;

public final class Tests implements TestSuite {
    @Override
    public void define(Suite suite) {
        suite.edge("one letter", "a", "z", List.of("z"));
        suite.edge("the last letter becomes an a", "zz", "za", List.of("za"));
        suite.edge("the first word is listed", "ab", "cb", List.of("ab", "cb"));
        suite.edge("two letters differ", "ab", "cd", List.of("cd"));
        suite.edge("swapping isn't a step", "ab", "ba", List.of("ba"));
        suite.edge("a detour", "aa", "bb", List.of("ac", "dc", "db", "bb"));
        suite.edge(
                "the longest words",
                "abcdefghij",
                "zbcdefghiz",
                List.of("abcdefghiz", "zbcdefghiz"));
        suite.edge(
                "different words with the same hash code",
                "arnhtnbqh",
                "bgzfgtwso",
                List.of("brnhtnbqh", "bgzfgtwso"));
        suite.edge(
                "long words that differ at both ends",
                "aaaaaaaaaa",
                "baaaaaaazz",
                List.of("baaaaaaaaa", "zzaaaaaaab", "baaaaaaazz"));
        suite.random("two letters", 30, r -> words(r, 2, "abcz", r.between(1, 9)));
        suite.random(
                "longer words",
                50,
                r -> words(r, r.between(3, 4), r.pick("ab", "abz"), r.between(8, 25)));
        suite.random("many words", 30, r -> words(r, 5, "abc", r.between(50, 90)));
        suite.random("a winding ladder with shortcuts", 30, r -> walk(r, r.between(20, 60), "ab"));
        suite.scale(
                "the end is beyond all other words",
                including(5_000, sizesUpTo(30_000)),
                Tests::dense);
        suite.extreme(
                "a ladder of hundreds of words",
                walk(Rand.seeded(1), 600, "abcdefghijklmnopqrstuvwxyz"));
    }

    private static Input words(Rand r, int length, String letters, int count) {
        List<String> words =
                Arrays.stream(r.words(count, length, length, letters)).distinct().toList();
        String end =
                r.chance(0.9) ? words.get(r.between(0, words.size() - 1)) : r.word(length, letters);
        String begin = end;
        while (begin.equals(end)) {
            begin = r.word(length, letters);
        }
        return input(begin, end, words);
    }

    /// Counts in base 8, so that the words are connected, and adds a chain to the last word.
    private static Input dense(Rand r, int n) {
        String[] words = new String[n];
        for (int i = 0; i < n - 5; i++) {
            var word = new StringBuilder();
            for (int shift = 12; shift >= 0; shift -= 3) {
                word.append("adgjmpsv".charAt(i >> shift & 7));
            }
            words[i] = word.toString();
        }
        for (int i = 1; i <= 5; i++) {
            words[n - 6 + i] = "z".repeat(i) + words[n - 6].substring(i);
        }
        r.shuffle(words);
        return input("aaaaa", "zzzzz", List.of(words));
    }

    /// Changes one position after the other, skipping some.
    private static Input walk(Rand r, int steps, String letters) {
        String begin = r.word(10, letters);
        var word = new StringBuilder(begin);
        String[] words = new String[steps];
        for (int i = 0; i < steps; i++) {
            word.setCharAt(i % 10, r.word(1, letters).charAt(0));
            words[i] = word.toString();
        }
        String end = words[steps - 1];
        if (end.equals(begin)) {
            return walk(r, steps, letters);
        }
        r.shuffle(words);
        return input(begin, end, Arrays.stream(words).distinct().toList());
    }

    static void valid(String beginWord, String endWord, List<String> wordList) {
        require(beginWord.matches("[a-z]{1,10}"), "beginWord has 1 to 10 lowercase letters");
        require(!beginWord.equals(endWord), "beginWord differs from endWord");
        require(!wordList.isEmpty() && wordList.size() <= 30_000, "wordList has 1 to 30,000 words");
        require(
                new HashSet<>(wordList).size() == wordList.size(),
                "the words in wordList are distinct");
        var word = Pattern.compile("[a-z]{" + beginWord.length() + "}").asMatchPredicate();
        require(
                word.test(endWord) && wordList.stream().allMatch(word),
                "all words have the same number of lowercase letters");
    }

    static void known(String beginWord, String endWord, List<String> wordList) {
        require(wordList.size() <= 5_000, "What if there are 30,000 words?");
    }
}
