struct ForOnsite {
    long long networkDelay(int nodes, vector<vector<int>>& links, int source) {
        for (vector<int>& link : links) {
            link[0]++;
            link[1]++;
        }
        return Solution().networkDelayTime(links, nodes, source + 1);
    }
};
