import java.util.HashMap;
import java.util.Map;

// Wrong: tries to build the magazine from the note instead of the other way around.
class Solution {
    boolean canConstruct(String ransomNote, String magazine) {
        Map<Character, Integer> available = new HashMap<>();
        for (char letter : ransomNote.toCharArray()) {
            available.merge(letter, 1, Integer::sum);
        }
        for (char letter : magazine.toCharArray()) {
            if (available.merge(letter, -1, Integer::sum) < 0) {
                return false;
            }
        }
        return true;
    }
}
