import java.util.List;

// Wrong: overwrites a path sum from the row below while it still needs it.
class Solution {
    int minimumTotal(List<List<Integer>> triangle) {
        int[] best = new int[triangle.size() + 1];
        for (List<Integer> row : triangle.reversed()) {
            for (int j = row.size() - 1; j >= 0; j--) {
                best[j] = row.get(j) + Math.min(best[j], best[j + 1]);
            }
        }
        return best[0];
    }
}
