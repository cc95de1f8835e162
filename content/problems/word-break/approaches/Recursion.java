class Solution {
    boolean wordBreak(String s, String[] wordDict) {
        return splits(s, wordDict, 0);
    }

    /// Whether the suffix from index i on can be split into words.
    private static boolean splits(String s, String[] wordDict, int i) {
        if (i == s.length()) {
            return true;
        }
        for (String word : wordDict) {
            if (s.startsWith(word, i) && splits(s, wordDict, i + word.length())) {
                return true;
            }
        }
        return false;
    }
}
