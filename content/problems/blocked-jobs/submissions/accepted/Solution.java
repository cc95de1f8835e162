import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.stream.IntStream;

class Solution {
    int[] blockedJobs(int n, int[][] dependencies) {
        List<List<Integer>> unlocks = new ArrayList<>();
        for (int job = 0; job < n; job++) {
            unlocks.add(new ArrayList<>());
        }
        int[] indegree = new int[n];
        for (int[] pair : dependencies) {
            unlocks.get(pair[1]).add(pair[0]);
            indegree[pair[0]]++;
        }
        Queue<Integer> ready = new ArrayDeque<>();
        for (int job = 0; job < n; job++) {
            if (indegree[job] == 0) {
                ready.add(job);
            }
        }
        while (!ready.isEmpty()) {
            for (int later : unlocks.get(ready.remove())) {
                indegree[later]--;
                if (indegree[later] == 0) {
                    ready.add(later);
                }
            }
        }
        return IntStream.range(0, n).filter(job -> indegree[job] > 0).toArray();
    }
}
