/// Tests every word against each prefix.
class Solution {
    int[] countByPrefix(String[] words, String[] prefixes) {
        int[] result = new int[prefixes.length];
        for (int i = 0; i < prefixes.length; i++) {
            for (String word : words) {
                if (word.startsWith(prefixes[i])) {
                    result[i]++;
                }
            }
        }
        return result;
    }
}
