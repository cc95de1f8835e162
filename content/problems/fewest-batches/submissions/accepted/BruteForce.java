/// Tries every place where a batch can end.
class Solution {
    int fewestBatches(int[] sizes, int limit) {
        return fewestFrom(0, sizes, limit);
    }

    private int fewestFrom(int first, int[] sizes, int limit) {
        int best = sizes.length - first; // one batch per message
        int used = 0;
        for (int last = first; last < sizes.length && used + sizes[last] <= limit; last++) {
            used += sizes[last];
            best = Math.min(best, 1 + fewestFrom(last + 1, sizes, limit));
        }
        return best;
    }
}
