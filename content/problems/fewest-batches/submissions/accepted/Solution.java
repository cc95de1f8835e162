class Solution {
    int fewestBatches(int[] sizes, int limit) {
        int batches = 1;
        int used = 0;
        for (int size : sizes) {
            if (used + size > limit) {
                batches++;
                used = 0;
            }
            used += size;
        }
        return batches;
    }
}
