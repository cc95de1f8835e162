// Wrong: ignores the direction of the prerequisites when it looks for a cycle.
class Solution {
    boolean canFinish(int numCourses, int[][] prerequisites) {
        int[] parent = new int[numCourses];
        for (int job = 0; job < numCourses; job++) {
            parent[job] = job;
        }
        for (int[] pair : prerequisites) {
            int a = root(parent, pair[0]);
            int b = root(parent, pair[1]);
            if (a == b) {
                return false;
            }
            parent[a] = b;
        }
        return true;
    }

    private static int root(int[] parent, int job) {
        while (parent[job] != job) {
            parent[job] = parent[parent[job]];
            job = parent[job];
        }
        return job;
    }
}
