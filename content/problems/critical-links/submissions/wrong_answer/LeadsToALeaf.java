import java.util.stream.IntStream;

// Wrong: only reports a link if it's a server's only one, so it misses critical links between
// larger groups.
class Solution {
    int[] criticalLinks(int servers, int[][] links) {
        int[] degree = new int[servers];
        for (int[] link : links) {
            degree[link[0]]++;
            degree[link[1]]++;
        }
        return IntStream.range(0, links.length)
                .filter(i -> degree[links[i][0]] == 1 || degree[links[i][1]] == 1)
                .toArray();
    }
}
