import java.util.ArrayList;
import java.util.List;

// Follow-up: each pair that's removed from the list moves all the letters after it: n² steps.
class Solution {
    int longestPalindrome(String letters) {
        List<Character> left = new ArrayList<>();
        for (char letter : letters.toCharArray()) {
            left.add(letter);
        }
        int paired = 0;
        while (!left.isEmpty()) {
            Character letter = left.removeFirst();
            if (left.remove(letter)) {
                paired += 2;
            }
        }
        return paired < letters.length() ? paired + 1 : paired;
    }
}
