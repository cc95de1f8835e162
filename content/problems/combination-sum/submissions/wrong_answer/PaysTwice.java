import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

// Wrong: can use the same element more than once.
class Solution {
    private final List<List<Integer>> combinations = new ArrayList<>();

    List<List<Integer>> combinationSum2(int[] candidates, int target) {
        extend(Arrays.stream(candidates).sorted().distinct().toArray(), 0, target, List.of());
        return combinations;
    }

    private void extend(int[] sorted, int start, int left, List<Integer> chosen) {
        if (left == 0) {
            combinations.add(chosen);
            return;
        }
        for (int i = start; i < sorted.length && sorted[i] <= left; i++) {
            List<Integer> longer = new ArrayList<>(chosen);
            longer.add(sorted[i]);
            extend(sorted, i, left - sorted[i], longer);
        }
    }
}
