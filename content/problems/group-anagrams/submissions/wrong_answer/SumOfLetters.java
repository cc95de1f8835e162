import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

// Wrong: groups words by the sum of their character codes, which different letters can share.
class Solution {
    List<List<String>> groupAnagrams(String[] strs) {
        Map<Integer, List<String>> groups = new HashMap<>();
        for (String word : strs) {
            groups.computeIfAbsent(word.chars().sum(), unused -> new ArrayList<>()).add(word);
        }
        return new ArrayList<>(groups.values());
    }
}
