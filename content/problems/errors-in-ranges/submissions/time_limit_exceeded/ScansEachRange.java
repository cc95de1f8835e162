// Too slow: scans the range of each query.
class Solution {
    int[] countErrors(int[] codes, int[][] queries) {
        int[] counts = new int[queries.length];
        for (int i = 0; i < queries.length; i++) {
            for (int j = queries[i][0]; j <= queries[i][1]; j++) {
                if (codes[j] >= 500) {
                    counts[i]++;
                }
            }
        }
        return counts;
    }
}
