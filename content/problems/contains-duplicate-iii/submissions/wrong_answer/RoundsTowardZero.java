import java.util.HashMap;

// Wrong: rounds toward zero when it puts values into buckets, so negative and positive values that
// are too far apart can match.
class Solution {
    boolean containsNearbyAlmostDuplicate(int[] nums, int indexDiff, int valueDiff) {
        var buckets = new HashMap<Integer, Integer>();
        for (int i = 0; i < nums.length; i++) {
            int bucket = nums[i] / (valueDiff + 1);
            Integer below = buckets.get(bucket - 1);
            Integer above = buckets.get(bucket + 1);
            if (buckets.containsKey(bucket)
                    || (below != null && nums[i] - below <= valueDiff)
                    || (above != null && above - nums[i] <= valueDiff)) {
                return true;
            }
            buckets.put(bucket, nums[i]);
            if (i >= indexDiff) {
                buckets.remove(nums[i - indexDiff] / (valueDiff + 1));
            }
        }
        return false;
    }
}
