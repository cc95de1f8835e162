// Wrong: drops the rest of `word1` when it's the longer word.
class Solution {
    String mergeAlternately(String word1, String word2) {
        int shared = Math.min(word1.length(), word2.length());
        StringBuilder merged = new StringBuilder();
        for (int i = 0; i < shared; i++) {
            merged.append(word1.charAt(i)).append(word2.charAt(i));
        }
        merged.append(word2.substring(shared));
        return merged.toString();
    }
}
