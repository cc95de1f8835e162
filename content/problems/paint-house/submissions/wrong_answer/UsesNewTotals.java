// Wrong: computes a house's green total from its own red and blue totals instead of the previous
// house's.
class Solution {
    int minCost(int[][] costs) {
        int[] best = new int[3];
        for (int[] cost : costs) {
            int red = cost[0] + Math.min(best[1], best[2]);
            int blue = cost[1] + Math.min(best[0], best[2]);
            int green = cost[2] + Math.min(red, blue);
            best = new int[] {red, blue, green};
        }
        return Math.min(best[0], Math.min(best[1], best[2]));
    }
}
