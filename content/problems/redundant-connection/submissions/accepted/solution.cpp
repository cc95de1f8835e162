// Union-find for nodes 1 to n, with union by size and path halving.
class Groups {
public:
    explicit Groups(int n) : parent(n + 1), size(n + 1, 1) {
        iota(parent.begin(), parent.end(), 0);
    }

    // Returns false if both nodes are already in the same group.
    bool merge(int a, int b) {
        int larger = root(a);
        int smaller = root(b);
        if (larger == smaller) {
            return false;
        }
        if (size[larger] < size[smaller]) {
            swap(larger, smaller);
        }
        parent[smaller] = larger;
        size[larger] += size[smaller];
        return true;
    }

private:
    vector<int> parent;
    vector<int> size;

    int root(int node) {
        while (parent[node] != node) {
            parent[node] = parent[parent[node]]; // halves the way for the next walk
            node = parent[node];
        }
        return node;
    }
};

class Solution {
public:
    vector<int> findRedundantConnection(vector<vector<int>>& edges) {
        Groups groups(ssize(edges));
        for (const auto& edge : edges) {
            if (!groups.merge(edge[0], edge[1])) {
                return edge;
            }
        }
        return {};
    }
};
