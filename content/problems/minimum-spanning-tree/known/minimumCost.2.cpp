struct ForOnsite {
    long long spanningWeight(int nodes, vector<vector<int>>& edges) {
        for (vector<int>& edge : edges) {
            edge[0]++;
            edge[1]++;
        }
        return Solution().minimumCost(nodes, edges);
    }
};
