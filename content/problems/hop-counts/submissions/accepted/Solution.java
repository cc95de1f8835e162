import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Queue;

class Solution {
    int[] hopCounts(int n, int[][] links, int source) {
        List<List<Integer>> neighbors = new ArrayList<>();
        for (int router = 0; router < n; router++) {
            neighbors.add(new ArrayList<>());
        }
        for (int[] link : links) {
            neighbors.get(link[0]).add(link[1]);
            neighbors.get(link[1]).add(link[0]);
        }
        int[] hops = new int[n];
        Arrays.fill(hops, -1);
        hops[source] = 0;
        Queue<Integer> todo = new ArrayDeque<>();
        todo.add(source);
        while (!todo.isEmpty()) {
            int router = todo.remove();
            for (int neighbor : neighbors.get(router)) {
                if (hops[neighbor] == -1) {
                    hops[neighbor] = hops[router] + 1;
                    todo.add(neighbor);
                }
            }
        }
        return hops;
    }
}
