/// Adds up every selection of one or more stamps.
class Solution {
    int countTotals(int[] stamps) {
        Set<Integer> totals = new HashSet<>();
        collect(stamps, 0, 0, totals);
        return totals.size();
    }

    private void collect(int[] stamps, int next, int total, Set<Integer> totals) {
        for (int i = next; i < stamps.length; i++) {
            totals.add(total + stamps[i]);
            collect(stamps, i + 1, total + stamps[i], totals);
        }
    }
}
