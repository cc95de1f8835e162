// Wrong: only reverses the edges that point directly at node `i`.
class Solution {
    int[] minEdgeReversals(int n, int[][] edges) {
        int[] answer = new int[n];
        for (int[] edge : edges) {
            answer[edge[1]]++;
        }
        return answer;
    }
}
