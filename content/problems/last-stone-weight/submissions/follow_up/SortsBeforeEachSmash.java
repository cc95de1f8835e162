import java.util.Arrays;

// Follow-up: sorts all stones before each smash.
class Solution {
    int lastStoneWeight(int[] stones) {
        for (int left = stones.length; left > 1; left--) {
            Arrays.sort(stones, 0, left);
            stones[left - 2] = stones[left - 1] - stones[left - 2];
        }
        return stones[0];
    }
}
