class Solution {
    private Integer[] cache;

    int numDecodings(String s) {
        cache = new Integer[s.length()];
        return ways(s, 0);
    }

    /// The number of ways to decode the digits from index i on.
    private int ways(String s, int i) {
        if (i == s.length()) {
            return 1;
        }
        if (s.charAt(i) == '0') {
            return 0;
        }
        if (cache[i] != null) {
            return cache[i];
        }
        int count = ways(s, i + 1);
        if (i + 1 < s.length() && Integer.parseInt(s.substring(i, i + 2)) <= 26) {
            count += ways(s, i + 2);
        }
        cache[i] = count;
        return count;
    }
}
