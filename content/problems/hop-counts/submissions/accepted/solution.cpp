class Solution {
public:
    vector<int> hopCounts(int n, vector<vector<int>>& links, int source) {
        vector<vector<int>> neighbors(n);
        for (auto& link : links) {
            neighbors[link[0]].push_back(link[1]);
            neighbors[link[1]].push_back(link[0]);
        }
        vector<int> hops(n, -1);
        hops[source] = 0;
        queue<int> todo;
        todo.push(source);
        while (!todo.empty()) {
            int router = todo.front();
            todo.pop();
            for (int neighbor : neighbors[router]) {
                if (hops[neighbor] == -1) {
                    hops[neighbor] = hops[router] + 1;
                    todo.push(neighbor);
                }
            }
        }
        return hops;
    }
};
