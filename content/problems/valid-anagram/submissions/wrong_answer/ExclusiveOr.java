// Wrong: only checks that each character appears an even number of times in both strings together.
class Solution {
    boolean isAnagram(String s, String t) {
        int combined = 0;
        for (char character : (s + t).toCharArray()) {
            combined ^= character;
        }
        return s.length() == t.length() && combined == 0;
    }
}
