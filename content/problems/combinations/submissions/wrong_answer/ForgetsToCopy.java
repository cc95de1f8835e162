import java.util.ArrayList;
import java.util.List;

// Wrong: stores each combination without copying it, so backtracking empties them all.
class Solution {
    List<List<Integer>> combine(int n, int k) {
        List<List<Integer>> all = new ArrayList<>();
        choose(n, k, new ArrayList<>(), all);
        return all;
    }

    private static void choose(int n, int k, List<Integer> chosen, List<List<Integer>> all) {
        if (k == 0) {
            all.add(chosen);
            return;
        }
        for (int value = k; value <= n; value++) {
            chosen.add(value);
            choose(value - 1, k - 1, chosen, all);
            chosen.remove(chosen.size() - 1);
        }
    }
}
