import java.util.Arrays;

// Wrong: returns whichever occurrence of the target binary search finds, which isn't always the
// first.
class Solution {
    int[] insertPositions(int[] sorted, int[] targets) {
        int[] positions = new int[targets.length];
        for (int i = 0; i < targets.length; i++) {
            int found = Arrays.binarySearch(sorted, targets[i]);
            positions[i] = found >= 0 ? found : -found - 1;
        }
        return positions;
    }
}
