import java.util.ArrayList;
import java.util.List;

// Wrong: overwrites used numbers with -1, which can also be one of the numbers.
class Solution {
    private final List<List<Integer>> permutations = new ArrayList<>();

    List<List<Integer>> permute(int[] nums) {
        fill(nums, new ArrayList<>());
        return permutations;
    }

    private void fill(int[] nums, List<Integer> order) {
        if (order.size() == nums.length) {
            permutations.add(List.copyOf(order));
        }
        for (int i = 0; i < nums.length; i++) {
            if (nums[i] != -1) {
                order.add(nums[i]);
                nums[i] = -1;
                fill(nums, order);
                nums[i] = order.removeLast();
            }
        }
    }
}
