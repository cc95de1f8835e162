import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

// Follow-up: finds each combination in every order, and lets a set remove the duplicates.
class Solution {
    private final Set<List<Integer>> combinations = new HashSet<>();

    List<List<Integer>> combinationSum(int[] candidates, int target) {
        extend(candidates, target, new ArrayList<>());
        return new ArrayList<>(combinations);
    }

    private void extend(int[] candidates, int left, List<Integer> chosen) {
        if (left == 0) {
            combinations.add(chosen.stream().sorted().toList());
            return;
        }
        for (int candidate : candidates) {
            if (candidate <= left) {
                chosen.add(candidate);
                extend(candidates, left - candidate, chosen);
                chosen.removeLast();
            }
        }
    }
}
