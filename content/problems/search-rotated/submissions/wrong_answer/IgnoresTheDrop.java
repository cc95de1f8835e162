import java.util.Arrays;

// Wrong: runs a plain binary search, as if the array weren't rotated.
class Solution {
    int[] positions(int[] ring, int[] targets) {
        return Arrays.stream(targets)
                .map(target -> Math.max(-1, Arrays.binarySearch(ring, target)))
                .toArray();
    }
}
