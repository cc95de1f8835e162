// Checks that the graph is connected, and that it isn't after removing any single edge.
class Solution {
public:
    bool validTree(int n, vector<vector<int>>& edges) {
        if (!isConnected(n, edges, -1)) {
            return false;
        }
        for (int removed = 0; removed < ssize(edges); removed++) {
            if (isConnected(n, edges, removed)) {
                return false;
            }
        }
        return true;
    }

private:
    // Ignores the edge at index `removed`. Pass -1 to keep all edges.
    static bool isConnected(int n, const vector<vector<int>>& edges, int removed) {
        vector<vector<int>> neighbors(n);
        for (int i = 0; i < ssize(edges); i++) {
            if (i != removed) {
                neighbors[edges[i][0]].push_back(edges[i][1]);
                neighbors[edges[i][1]].push_back(edges[i][0]);
            }
        }
        unordered_set<int> reached;
        vector<int> stack = {0};
        while (!stack.empty()) {
            int node = stack.back();
            stack.pop_back();
            if (!reached.contains(node)) {
                reached.insert(node);
                stack.insert(stack.end(), neighbors[node].begin(), neighbors[node].end());
            }
        }
        return ssize(reached) == n;
    }
};
