import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

class Solution {
    boolean canFinish(int numCourses, int[][] prerequisites) {
        List<List<Integer>> dependents = new ArrayList<>();
        for (int course = 0; course < numCourses; course++) {
            dependents.add(new ArrayList<>());
        }
        for (int[] pair : prerequisites) {
            dependents.get(pair[1]).add(pair[0]);
        }
        for (int course = 0; course < numCourses; course++) {
            if (reachesItself(course, dependents)) {
                return false;
            }
        }
        return true;
    }

    private static boolean reachesItself(int start, List<List<Integer>> dependents) {
        boolean[] seen = new boolean[dependents.size()];
        Deque<Integer> stack = new ArrayDeque<>();
        stack.push(start);
        while (!stack.isEmpty()) {
            for (int course : dependents.get(stack.pop())) {
                if (!seen[course]) {
                    seen[course] = true;
                    stack.push(course);
                }
            }
        }
        return seen[start];
    }
}
