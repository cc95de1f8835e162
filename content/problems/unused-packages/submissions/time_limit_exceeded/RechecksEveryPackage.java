// Too slow: checks all dependencies in each round, and a long chain needs one round per package.
class Solution {
    int countRemoved(int n, int[][] dependencies, int[] pinned) {
        boolean[] gone = new boolean[n];
        int removed = 0;
        boolean changed = true;
        while (changed) {
            boolean[] needed = new boolean[n];
            for (int pkg : pinned) {
                needed[pkg] = true;
            }
            for (int[] pair : dependencies) {
                needed[pair[1]] |= !gone[pair[0]];
            }
            changed = false;
            for (int pkg = 0; pkg < n; pkg++) {
                if (!gone[pkg] && !needed[pkg]) {
                    gone[pkg] = true;
                    removed++;
                    changed = true;
                }
            }
        }
        return removed;
    }
}
