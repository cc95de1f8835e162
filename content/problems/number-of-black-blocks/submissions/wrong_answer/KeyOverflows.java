import java.util.HashMap;
import java.util.Map;

// Wrong: encodes a block's position in a 32-bit integer, which overflows and makes distant blocks
// collide.
class Solution {
    long[] countBlackBlocks(int m, int n, int[][] coordinates) {
        Map<Long, Integer> blackCells = new HashMap<>();
        for (int[] cell : coordinates) {
            for (int top = Math.max(cell[0] - 1, 0); top <= Math.min(cell[0], m - 2); top++) {
                for (int left = Math.max(cell[1] - 1, 0);
                        left <= Math.min(cell[1], n - 2);
                        left++) {
                    blackCells.merge((long) (top * n + left), 1, Integer::sum);
                }
            }
        }
        long[] counts = new long[5];
        counts[0] = (long) (m - 1) * (n - 1) - blackCells.size();
        for (int black : blackCells.values()) {
            counts[black]++;
        }
        return counts;
    }
}
