import java.util.ArrayList;
import java.util.List;

// Wrong: reports a cycle whenever it reaches a course twice, even one that it has already finished.
class Solution {
    private final List<List<Integer>> requires = new ArrayList<>();
    private final List<Integer> order = new ArrayList<>();
    private boolean[] visited = {};

    int[] findOrder(int numCourses, int[][] prerequisites) {
        visited = new boolean[numCourses];
        boolean[] required = new boolean[numCourses];
        for (int course = 0; course < numCourses; course++) {
            requires.add(new ArrayList<>());
        }
        for (int[] pair : prerequisites) {
            requires.get(pair[0]).add(pair[1]);
            required[pair[1]] = true;
        }
        for (int course = 0; course < numCourses; course++) {
            if (!required[course] && !visit(course)) {
                return new int[0];
            }
        }
        return order.size() == numCourses
                ? order.stream().mapToInt(Integer::intValue).toArray()
                : new int[0];
    }

    private boolean visit(int course) {
        if (visited[course]) {
            return false;
        }
        visited[course] = true;
        for (int required : requires.get(course)) {
            if (!visit(required)) {
                return false;
            }
        }
        order.add(course);
        return true;
    }
}
