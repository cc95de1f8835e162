class Solution {
public:
    vector<int> findMinHeightTrees(int n, vector<vector<int>>& edges) {
        vector<vector<int>> neighbors(n);
        for (const auto& edge : edges) {
            neighbors[edge[0]].push_back(edge[1]);
            neighbors[edge[1]].push_back(edge[0]);
        }
        vector<int> degree(n);
        vector<int> leaves;
        for (int node = 0; node < n; node++) {
            degree[node] = ssize(neighbors[node]);
            if (degree[node] <= 1) {
                leaves.push_back(node);
            }
        }
        int remaining = n;
        while (remaining > 2) {
            remaining -= ssize(leaves);
            vector<int> next;
            for (int leaf : leaves) {
                for (int neighbor : neighbors[leaf]) {
                    if (--degree[neighbor] == 1) {
                        next.push_back(neighbor);
                    }
                }
            }
            leaves = std::move(next);
        }
        return leaves;
    }
};
