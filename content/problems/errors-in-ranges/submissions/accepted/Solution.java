class Solution {
    int[] countErrors(int[] codes, int[][] queries) {
        int[] before = new int[codes.length + 1]; // errors before each index
        for (int i = 0; i < codes.length; i++) {
            before[i + 1] = before[i] + (codes[i] >= 500 ? 1 : 0);
        }
        int[] counts = new int[queries.length];
        for (int i = 0; i < queries.length; i++) {
            counts[i] = before[queries[i][1] + 1] - before[queries[i][0]];
        }
        return counts;
    }
}
