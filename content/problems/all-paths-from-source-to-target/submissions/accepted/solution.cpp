class Solution {
public:
    vector<vector<int>> allPathsSourceTarget(vector<vector<int>>& graph) {
        visit(graph, 0);
        return paths;
    }

private:
    vector<vector<int>> paths;
    vector<int> path;

    void visit(const vector<vector<int>>& graph, int node) {
        path.push_back(node);
        if (node == ssize(graph) - 1) {
            paths.push_back(path);
        } else {
            for (int next : graph[node]) {
                visit(graph, next);
            }
        }
        path.pop_back();
    }
};
