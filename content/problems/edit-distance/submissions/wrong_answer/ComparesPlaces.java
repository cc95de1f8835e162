// Wrong: compares the words position by position, so it only inserts or deletes at the end.
class Solution {
    int minDistance(String word1, String word2) {
        int shorter = Math.min(word1.length(), word2.length());
        int edits = Math.max(word1.length(), word2.length()) - shorter;
        for (int i = 0; i < shorter; i++) {
            if (word1.charAt(i) != word2.charAt(i)) {
                edits++;
            }
        }
        return edits;
    }
}
