// Wrong: checks that `s2` has enough of each letter, but not that they're next to each other.
class Solution {
    boolean checkInclusion(String s1, String s2) {
        int[] counts = new int[26];
        for (char letter : s2.toCharArray()) {
            counts[letter - 'a']++;
        }
        for (char letter : s1.toCharArray()) {
            counts[letter - 'a']--;
            if (counts[letter - 'a'] < 0) {
                return false;
            }
        }
        return true;
    }
}
