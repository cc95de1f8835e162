class Solution {
public:
    long long heaviestSet(vector<vector<int>>& edges, vector<int>& weights) {
        int n = ssize(weights);
        vector<vector<int>> neighbors(n);
        for (const auto& edge : edges) {
            neighbors[edge[0]].push_back(edge[1]);
            neighbors[edge[1]].push_back(edge[0]);
        }
        vector<int> parent(n);
        vector<int> order{0}; // breadth-first: parents before children
        for (int i = 0; i < n; i++) {
            int node = order[i];
            for (int next : neighbors[node]) {
                if (next != parent[node]) {
                    parent[next] = node;
                    order.push_back(next);
                }
            }
        }
        // The best total of each subtree if its root is chosen, and if it isn't.
        vector<long long> with(weights.begin(), weights.end());
        vector<long long> without(n);
        for (int i = n - 1; i > 0; i--) {
            int node = order[i];
            with[parent[node]] += without[node];
            without[parent[node]] += max(with[node], without[node]);
        }
        return max(with[0], without[0]);
    }
};
