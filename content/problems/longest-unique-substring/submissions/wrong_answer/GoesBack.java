import java.util.HashMap;
import java.util.Map;

// Wrong: moves the window's start backward when a character last appeared before the window.
class Solution {
    int lengthOfLongestSubstring(String s) {
        Map<Character, Integer> lastPlace = new HashMap<>();
        int start = 0;
        int longest = 0;
        for (int end = 0; end < s.length(); end++) {
            Integer last = lastPlace.put(s.charAt(end), end);
            if (last != null) {
                start = last + 1;
            }
            longest = Math.max(longest, end - start + 1);
        }
        return longest;
    }
}
