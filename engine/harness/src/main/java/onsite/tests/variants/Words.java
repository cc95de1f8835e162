package onsite.tests.variants;

import java.util.Arrays;
import java.util.Collections;
import java.util.List;

/// Variants of a word list input: equal, sorted, or with a long common prefix.
final class Words {
    private Words() {}

    static List<Variant<String[]>> all() {
        return List.of(
                new Variant<>("words that differ at the end", Words::lateDifference),
                new Variant<>("equal words", Words::equal),
                new Variant<>("words in descending order", Words::descending),
                new Variant<>("words in ascending order", Words::ascending));
    }

    private static String[] ascending(String[] words) {
        String[] sorted = words.clone();
        Arrays.sort(sorted);
        return sorted;
    }

    private static String[] descending(String[] words) {
        String[] sorted = ascending(words);
        Collections.reverse(Arrays.asList(sorted));
        return sorted;
    }

    private static String[] equal(String[] words) {
        return Collections.nCopies(words.length, words[words.length / 2]).toArray(String[]::new);
    }

    /// Gives all words the longest word's prefix, keeping their last four characters.
    private static String[] lateDifference(String[] words) {
        String longest = "";
        for (String word : words) {
            longest = word.length() > longest.length() ? word : longest;
        }
        String[] alike = new String[words.length];
        for (int i = 0; i < words.length; i++) {
            int same = Math.max(0, words[i].length() - 4);
            alike[i] = longest.substring(0, same) + words[i].substring(same);
        }
        return alike;
    }
}
