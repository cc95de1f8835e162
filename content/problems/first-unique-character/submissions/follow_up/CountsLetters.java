/// Follow-up: counts in an array with an entry for each lowercase letter.
class Solution {
    int firstUnique(String text) {
        int[] counts = new int[26];
        for (char letter : text.toCharArray()) {
            counts[letter - 'a']++;
        }
        for (int i = 0; i < text.length(); i++) {
            if (counts[text.charAt(i) - 'a'] == 1) {
                return i;
            }
        }
        return -1;
    }
}
