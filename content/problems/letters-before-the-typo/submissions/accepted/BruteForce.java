/// Compares each typed string with every word.
class Solution {
    int[] lettersBeforeTypo(String[] words, String[] typed) {
        int[] result = new int[typed.length];
        for (int i = 0; i < typed.length; i++) {
            for (String word : words) {
                int limit = Math.min(word.length(), typed[i].length());
                int shared = 0;
                while (shared < limit && word.charAt(shared) == typed[i].charAt(shared)) {
                    shared++;
                }
                result[i] = Math.max(result[i], shared);
            }
        }
        return result;
    }
}
