import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;

class Solution {
    private record KeyedWord(String key, String word) {}

    List<List<String>> groupAnagrams(String[] strs) {
        List<KeyedWord> keyed = new ArrayList<>();
        for (String word : strs) {
            char[] letters = word.toCharArray();
            Arrays.sort(letters);
            keyed.add(new KeyedWord(new String(letters), word));
        }
        keyed.sort(Comparator.comparing(KeyedWord::key));

        List<List<String>> groups = new ArrayList<>();
        for (int i = 0; i < keyed.size(); i++) {
            if (i == 0 || !keyed.get(i).key().equals(keyed.get(i - 1).key())) {
                groups.add(new ArrayList<>());
            }
            groups.getLast().add(keyed.get(i).word());
        }
        return groups;
    }
}
