// Too slow: tries every selection of files that fits.
class Solution {
    int fillDisk(int[] sizes, int capacity) {
        return best(sizes, capacity, 0, 0);
    }

    private int best(int[] sizes, int capacity, int next, int used) {
        int best = used;
        for (int i = next; i < sizes.length; i++) {
            if (used + sizes[i] <= capacity) {
                best = Math.max(best, best(sizes, capacity, i + 1, used + sizes[i]));
            }
        }
        return best;
    }
}
