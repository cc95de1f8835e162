class ForOnsite {
    long spanningWeight(int nodes, int[][] edges) {
        for (int[] edge : edges) {
            edge[0]++;
            edge[1]++;
        }
        return new Solution().minimumCost(nodes, edges);
    }
}
