import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;

class Solution {
    boolean canFinish(int numCourses, int[][] prerequisites) {
        int[] indegree = new int[numCourses]; // unfinished prerequisites of each course
        List<List<Integer>> dependents = new ArrayList<>();
        for (int course = 0; course < numCourses; course++) {
            dependents.add(new ArrayList<>());
        }
        for (int[] pair : prerequisites) {
            dependents.get(pair[1]).add(pair[0]);
            indegree[pair[0]]++;
        }

        Queue<Integer> ready = new ArrayDeque<>();
        for (int course = 0; course < numCourses; course++) {
            if (indegree[course] == 0) {
                ready.add(course);
            }
        }
        int finished = 0;
        while (!ready.isEmpty()) {
            int required = ready.remove();
            finished++;
            for (int course : dependents.get(required)) {
                indegree[course]--;
                if (indegree[course] == 0) {
                    ready.add(course);
                }
            }
        }
        return finished == numCourses; // courses on a cycle never become ready
    }
}
