class Solution {
public:
    int treeDiameter(vector<vector<int>>& edges) {
        int n = ssize(edges) + 1;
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
        vector<int> depth(n); // the longest path down from each node
        int longest = 0;
        for (int i = n - 1; i > 0; i--) {
            int node = order[i];
            int above = parent[node];
            longest = max(longest, depth[above] + depth[node] + 1);
            depth[above] = max(depth[above], depth[node] + 1);
        }
        return longest;
    }
};
