// Kruskal's algorithm: takes each edge that connects two components, cheapest first.
class Solution {
public:
    long long spanningWeight(int nodes, vector<vector<int>>& edges) {
        parent.resize(nodes);
        iota(parent.begin(), parent.end(), 0);
        ranges::sort(edges, {}, [](const auto& edge) { return edge[2]; });
        int missing = nodes - 1;
        long long total = 0;
        for (const auto& edge : edges) {
            int a = root(edge[0]);
            int b = root(edge[1]);
            if (a != b) {
                parent[a] = b;
                total += edge[2];
                missing--;
            }
        }
        return missing == 0 ? total : -1;
    }

private:
    vector<int> parent;

    // Finds the representative of a component, with path halving.
    int root(int node) {
        while (parent[node] != node) {
            parent[node] = parent[parent[node]];
            node = parent[node];
        }
        return node;
    }
};
