class Solution {
public:
    int countComponents(int n, vector<vector<int>>& edges) {
        vector<int> parent(n);
        iota(parent.begin(), parent.end(), 0);
        vector<int> size(n, 1);

        auto root = [&](int node) {
            while (parent[node] != node) {
                parent[node] = parent[parent[node]]; // path halving
                node = parent[node];
            }
            return node;
        };

        int components = n;
        for (const auto& edge : edges) {
            int larger = root(edge[0]);
            int smaller = root(edge[1]);
            if (larger == smaller) {
                continue;
            }
            if (size[larger] < size[smaller]) {
                swap(larger, smaller);
            }
            parent[smaller] = larger;
            size[larger] += size[smaller];
            components--;
        }
        return components;
    }
};
