// Wrong: subtracts one component for every edge, even if its nodes are already connected.
class Solution {
    int countComponents(int n, int[][] edges) {
        return Math.max(1, n - edges.length);
    }
}
