class Solution {
public:
    bool validTree(int n, vector<vector<int>>& edges) {
        if (ssize(edges) != n - 1) {
            return false;
        }
        vector<vector<int>> neighbors(n);
        for (const auto& edge : edges) {
            neighbors[edge[0]].push_back(edge[1]);
            neighbors[edge[1]].push_back(edge[0]);
        }
        unordered_set<int> reached;
        visit(0, neighbors, reached);
        return ssize(reached) == n;
    }

private:
    static void visit(int node, const vector<vector<int>>& neighbors, unordered_set<int>& reached) {
        reached.insert(node);
        for (int neighbor : neighbors[node]) {
            if (!reached.contains(neighbor)) {
                visit(neighbor, neighbors, reached);
            }
        }
    }
};
