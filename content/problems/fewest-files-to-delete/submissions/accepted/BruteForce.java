/// Tries both keeping and deleting each file.
class Solution {
    int fewestDeletions(int[] sizes, int needed) {
        int best = fewestFrom(0, sizes, needed);
        return best > sizes.length ? -1 : best;
    }

    /// More than the number of files if the rest isn't enough.
    private int fewestFrom(int i, int[] sizes, int needed) {
        if (needed <= 0) {
            return 0;
        }
        if (i == sizes.length) {
            return sizes.length + 1;
        }
        int keep = fewestFrom(i + 1, sizes, needed);
        int delete = 1 + fewestFrom(i + 1, sizes, needed - sizes[i]);
        return Math.min(keep, delete);
    }
}
