/// Scans all calls again and again, until no more services fail.
class Solution {
    int countAffected(int n, int[][] calls, int broken) {
        boolean[] failed = new boolean[n];
        failed[broken] = true;
        int affected = 1;
        boolean changed = true;
        while (changed) {
            changed = false;
            for (int[] call : calls) {
                if (failed[call[1]] && !failed[call[0]]) {
                    failed[call[0]] = true;
                    affected++;
                    changed = true;
                }
            }
        }
        return affected;
    }
}
