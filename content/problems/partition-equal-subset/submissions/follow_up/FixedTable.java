/// Follow-up: has room for the sums up to 10,000, half of 200 numbers of 100.
class Solution {
    boolean canPartition(int[] nums) {
        boolean[] reachable = new boolean[10_001];
        reachable[0] = true;
        int total = 0;
        for (int num : nums) {
            total += num;
            for (int sum = 10_000; sum >= num; sum--) {
                reachable[sum] |= reachable[sum - num];
            }
        }
        return total % 2 == 0 && reachable[total / 2];
    }
}
