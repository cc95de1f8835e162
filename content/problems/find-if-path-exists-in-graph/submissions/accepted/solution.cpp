class Solution {
public:
    bool validPath(int n, vector<vector<int>>& edges, int source, int destination) {
        vector<vector<int>> neighbors(n);
        for (auto& edge : edges) {
            neighbors[edge[0]].push_back(edge[1]);
            neighbors[edge[1]].push_back(edge[0]);
        }
        vector<bool> seen(n);
        seen[source] = true;
        vector<int> stack = {source};
        while (!stack.empty()) {
            int node = stack.back();
            stack.pop_back();
            for (int neighbor : neighbors[node]) {
                if (!seen[neighbor]) {
                    seen[neighbor] = true;
                    stack.push_back(neighbor);
                }
            }
        }
        return seen[destination];
    }
};
