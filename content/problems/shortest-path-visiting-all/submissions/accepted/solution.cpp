class Solution {
public:
    int shortestPathLength(vector<vector<int>>& graph) {
        int all = (1 << graph.size()) - 1;
        vector seen(graph.size(), vector<bool>(all + 1));
        queue<pair<int, int>> states; // the current node, and a bitmask of the visited ones
        for (int node = 0; node < ssize(graph); node++) {
            states.emplace(node, 1 << node);
        }
        for (int steps = 0;; steps++) {
            for (int left = ssize(states); left > 0; left--) {
                auto [node, visited] = states.front();
                states.pop();
                if (visited == all) {
                    return steps;
                }
                for (int next : graph[node]) {
                    int extended = visited | (1 << next);
                    if (!seen[next][extended]) {
                        seen[next][extended] = true;
                        states.emplace(next, extended);
                    }
                }
            }
        }
    }
};
