// Wrong: always robs the last house.
class Solution {
    long rob(int[] nums) {
        long bestWithout = 0;
        long with = 0;
        for (int value : nums) {
            long used = bestWithout + value;
            bestWithout = Math.max(bestWithout, with);
            with = used;
        }
        return with;
    }
}
