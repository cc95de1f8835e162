import java.util.ArrayList;
import java.util.List;

// Wrong: reports a cycle whenever it reaches a course twice, even along two separate paths.
class Solution {
    private final List<List<Integer>> required = new ArrayList<>();

    boolean canFinish(int numCourses, int[][] prerequisites) {
        for (int job = 0; job < numCourses; job++) {
            required.add(new ArrayList<>());
        }
        for (int[] pair : prerequisites) {
            required.get(pair[0]).add(pair[1]);
        }
        for (int job = 0; job < numCourses; job++) {
            if (!visit(job, new boolean[numCourses])) {
                return false;
            }
        }
        return true;
    }

    private boolean visit(int job, boolean[] visited) {
        if (visited[job]) {
            return false;
        }
        visited[job] = true;
        for (int next : required.get(job)) {
            if (!visit(next, visited)) {
                return false;
            }
        }
        return true;
    }
}
