import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

// Wrong: gives up when one letter fills just over half of an odd-length string, as in `aba`.
class Solution {
    String reorganizeString(String s) {
        Map<Character, Integer> counts = new HashMap<>();
        for (char letter : s.toCharArray()) {
            counts.merge(letter, 1, Integer::sum);
        }
        List<Character> letters = new ArrayList<>(counts.keySet());
        letters.sort(Comparator.comparing(counts::get, Comparator.reverseOrder()));
        if (2 * counts.get(letters.getFirst()) > s.length()) {
            return "";
        }
        char[] result = new char[s.length()];
        int position = 0;
        for (char letter : letters) {
            for (int copy = 0; copy < counts.get(letter); copy++) {
                result[position] = letter;
                position += 2;
                if (position >= result.length) {
                    position = 1;
                }
            }
        }
        return new String(result);
    }
}
