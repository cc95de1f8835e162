import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

class Solution {
    List<List<String>> groupAnagrams(String[] strs) {
        Map<String, List<String>> groups = new HashMap<>(); // key: how often each letter occurs
        for (String word : strs) {
            int[] counts = new int[26];
            for (char letter : word.toCharArray()) {
                counts[letter - 'a']++;
            }
            String key = Arrays.toString(counts); // an array would be compared by identity
            groups.computeIfAbsent(key, _ -> new ArrayList<>()).add(word);
        }
        return new ArrayList<>(groups.values());
    }
}
