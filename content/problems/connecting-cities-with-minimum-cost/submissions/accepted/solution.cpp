// Kruskal's algorithm: takes each edge that connects two components, cheapest first.
class Solution {
public:
    int minimumCost(int n, vector<vector<int>>& connections) {
        parent.resize(n + 1);
        iota(parent.begin(), parent.end(), 0);
        ranges::sort(connections, {}, [](const auto& edge) { return edge[2]; });
        int missing = n - 1;
        int total = 0;
        for (const auto& edge : connections) {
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
    int root(int city) {
        while (parent[city] != city) {
            parent[city] = parent[parent[city]];
            city = parent[city];
        }
        return city;
    }
};
