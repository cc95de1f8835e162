import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;

/// Builds every sequence of the numbers, and keeps those without a repeat.
class Solution {
    List<List<Integer>> permute(int[] nums) {
        List<List<Integer>> permutations = new ArrayList<>();
        extend(nums, new ArrayList<>(), permutations);
        return permutations;
    }

    private static void extend(int[] nums, List<Integer> sequence, List<List<Integer>> found) {
        if (sequence.size() < nums.length) {
            for (int num : nums) {
                sequence.add(num);
                extend(nums, sequence, found);
                sequence.removeLast();
            }
        } else if (new HashSet<>(sequence).size() == nums.length) {
            found.add(List.copyOf(sequence));
        }
    }
}
