class Solution {
public:
    vector<int> minEdgeReversals(int n, vector<vector<int>>& edges) {
        vector<vector<pair<int, bool>>> steps(n); // (to, forward)
        for (const auto& edge : edges) {
            steps[edge[0]].emplace_back(edge[1], true);
            steps[edge[1]].emplace_back(edge[0], false);
        }
        int rootCost = 0;
        vector<int> cost(n); // relative to node 0 until the last loop
        vector<bool> done(n);
        queue<int> pending;
        pending.push(0);
        while (!pending.empty()) {
            int node = pending.front();
            pending.pop();
            done[node] = true;
            for (auto [to, forward] : steps[node]) {
                if (!done[to]) {
                    cost[to] = cost[node] + (forward ? 1 : -1);
                    rootCost += forward ? 0 : 1;
                    pending.push(to);
                }
            }
        }
        for (int& value : cost) {
            value += rootCost;
        }
        return cost;
    }
};
