import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

// Wrong: never puts two equal numbers in one subset.
class Solution {
    List<List<Integer>> subsetsWithDup(int[] nums) {
        Arrays.sort(nums);
        List<List<Integer>> subsets = new ArrayList<>();
        extend(nums, 0, new ArrayList<>(), subsets);
        return subsets;
    }

    private static void extend(
            int[] nums, int start, List<Integer> chosen, List<List<Integer>> subsets) {
        subsets.add(List.copyOf(chosen));
        for (int i = start; i < nums.length; i++) {
            if (i > 0 && nums[i] == nums[i - 1]) {
                continue;
            }
            chosen.add(nums[i]);
            extend(nums, i + 1, chosen, subsets);
            chosen.removeLast();
        }
    }
}
