import java.util.ArrayList;
import java.util.List;

// Wrong: assumes each group is already sorted.
class Solution {
    String[] expand(String s) {
        List<char[]> options = new ArrayList<>();
        int start = 0;
        while (start < s.length()) {
            int last = s.charAt(start) == '{' ? s.indexOf('}', start) : start;
            char[] letters = s.substring(start, last + 1).replaceAll("[{},]", "").toCharArray();
            options.add(letters);
            start = last + 1;
        }
        List<String> words = new ArrayList<>();
        build(options, new char[options.size()], 0, words);
        return words.toArray(String[]::new);
    }

    private static void build(List<char[]> options, char[] word, int position, List<String> words) {
        if (position == word.length) {
            words.add(new String(word));
            return;
        }
        for (char letter : options.get(position)) {
            word[position] = letter;
            build(options, word, position + 1, words);
        }
    }
}
