import java.util.ArrayList;
import java.util.List;

// Wrong: subtracts neighbors in 32-bit integers, so a huge gap overflows and looks like part of a
// run.
class Solution {
    List<String> summaryRanges(int[] nums) {
        List<String> ranges = new ArrayList<>();
        int start = 0;
        for (int end = 0; end < nums.length; end++) {
            if (end == nums.length - 1 || nums[end + 1] - nums[end] > 1) {
                ranges.add(nums[start] + (start == end ? "" : "->" + nums[end]));
                start = end + 1;
            }
        }
        return ranges;
    }
}
