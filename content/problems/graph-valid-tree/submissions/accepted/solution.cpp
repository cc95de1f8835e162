class Solution {
public:
    bool validTree(int n, vector<vector<int>>& edges) {
        if (ssize(edges) != n - 1) {
            return false;
        }
        vector<int> parent(n);
        iota(parent.begin(), parent.end(), 0);
        for (const auto& edge : edges) {
            int a = root(parent, edge[0]);
            int b = root(parent, edge[1]);
            if (a == b) {
                return false;
            }
            parent[a] = b;
        }
        return true;
    }

private:
    static int root(vector<int>& parent, int node) {
        while (parent[node] != node) {
            parent[node] = parent[parent[node]]; // shortens the path for later lookups
            node = parent[node];
        }
        return node;
    }
};
