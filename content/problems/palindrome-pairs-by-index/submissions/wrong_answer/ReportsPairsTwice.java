// Wrong: lists a pair twice when both words have the same length.
import java.util.*;

class Solution {
    List<List<Integer>> palindromePairs(String[] words) {
        Map<String, Integer> reversed = new HashMap<>();
        for (int i = 0; i < words.length; i++) {
            reversed.put(reverse(words[i]), i);
        }
        List<List<Integer>> pairs = new ArrayList<>();
        for (int i = 0; i < words.length; i++) {
            for (int cut = 0; cut <= words[i].length(); cut++) {
                String prefix = words[i].substring(0, cut);
                String suffix = words[i].substring(cut);
                Integer right = reversed.get(prefix);
                if (right != null && right != i && suffix.equals(reverse(suffix))) {
                    pairs.add(List.of(i, right));
                }
                Integer left = reversed.get(suffix);
                if (left != null && left != i && prefix.equals(reverse(prefix))) {
                    pairs.add(List.of(left, i));
                }
            }
        }
        return pairs;
    }

    private static String reverse(String text) {
        return new StringBuilder(text).reverse().toString();
    }
}
