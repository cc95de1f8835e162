import java.util.stream.IntStream;

// Wrong: compares each building only with the next one.
class Solution {
    int[] findBuildings(int[] heights) {
        int n = heights.length;
        return IntStream.range(0, n)
                .filter(i -> i == n - 1 || heights[i] > heights[i + 1])
                .toArray();
    }
}
