import java.util.HashMap;

// Wrong: compares indices by identity instead of by value, which fails above index 127.
class Solution {
    boolean isIsomorphic(String s, String t) {
        var lastInS = new HashMap<Character, Integer>();
        var lastInT = new HashMap<Character, Integer>();
        for (int i = 0; i < s.length(); i++) {
            if (lastInS.put(s.charAt(i), i) != lastInT.put(t.charAt(i), i)) {
                return false;
            }
        }
        return true;
    }
}
