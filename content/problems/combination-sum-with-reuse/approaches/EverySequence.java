import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

class Solution {
    private final Set<List<Integer>> found = new HashSet<>();
    private final List<Integer> sequence = new ArrayList<>();

    List<List<Integer>> combinationSum(int[] candidates, int target) {
        extend(candidates, target);
        return new ArrayList<>(found);
    }

    private void extend(int[] candidates, int left) {
        if (left == 0) {
            found.add(sequence.stream().sorted().toList());
        } else if (left > 0) {
            for (int candidate : candidates) {
                sequence.add(candidate);
                extend(candidates, left - candidate);
                sequence.removeLast();
            }
        }
    }
}
