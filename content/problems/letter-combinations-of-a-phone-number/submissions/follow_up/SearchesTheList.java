import java.util.ArrayList;
import java.util.List;

// Follow-up: searches the whole list for duplicates before it adds a word.
class Solution {
    private static final String[] LETTERS = {
        "abc", "def", "ghi", "jkl", "mno", "pqrs", "tuv", "wxyz"
    };

    List<String> letterCombinations(String digits) {
        List<String> words = new ArrayList<>(List.of(""));
        for (char digit : digits.toCharArray()) {
            List<String> longer = new ArrayList<>();
            for (String word : words) {
                for (char letter : LETTERS[digit - '2'].toCharArray()) {
                    if (!longer.contains(word + letter)) {
                        longer.add(word + letter);
                    }
                }
            }
            words = longer;
        }
        return words;
    }
}
