// Wrong: overwrites the diagonal entry of the DP table before using it for a match or a
// replacement.
class Solution {
    int minDistance(String word1, String word2) {
        int[] row = new int[word2.length() + 1];
        for (int j = 0; j < row.length; j++) {
            row[j] = j;
        }
        for (int i = 1; i <= word1.length(); i++) {
            row[0] = i;
            for (int j = 1; j < row.length; j++) {
                row[j] =
                        word1.charAt(i - 1) == word2.charAt(j - 1)
                                ? row[j - 1]
                                : 1 + Math.min(row[j - 1], row[j]);
            }
        }
        return row[word2.length()];
    }
}
