// Wrong: drops the letter `z` unless it appears in `order`.
class Solution {
    String customSortString(String order, String s) {
        int[] counts = new int[26];
        for (char letter : s.toCharArray()) {
            counts[letter - 'a']++;
        }
        StringBuilder result = new StringBuilder();
        for (char letter : order.toCharArray()) {
            result.append(String.valueOf(letter).repeat(counts[letter - 'a']));
            counts[letter - 'a'] = 0;
        }
        for (char letter = 'a'; letter < 'z'; letter++) {
            result.append(String.valueOf(letter).repeat(counts[letter - 'a']));
        }
        return result.toString();
    }
}
