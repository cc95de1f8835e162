class Solution {
    boolean wordBreak(String s, String[] wordDict) {
        return splits(s, wordDict, 0, new Boolean[s.length()]);
    }

    /// Whether the suffix from index i on can be split into words.
    private static boolean splits(String s, String[] wordDict, int i, Boolean[] cache) {
        if (i == s.length()) {
            return true;
        }
        if (cache[i] != null) {
            return cache[i];
        }
        for (String word : wordDict) {
            if (s.startsWith(word, i) && splits(s, wordDict, i + word.length(), cache)) {
                cache[i] = true;
                return true;
            }
        }
        cache[i] = false;
        return false;
    }
}
