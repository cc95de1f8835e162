class Solution {
public:
    vector<int> countNetworks(int n, vector<vector<int>>& cables) {
        vector<int> parent(n);
        vector<int> size(n, 1);
        iota(parent.begin(), parent.end(), 0);
        int networks = n;
        vector<int> counts;
        for (auto& cable : cables) {
            int a = find(parent, cable[0]), b = find(parent, cable[1]);
            if (a != b) {
                if (size[a] < size[b]) {
                    swap(a, b);
                }
                parent[b] = a;
                size[a] += size[b];
                networks--;
            }
            counts.push_back(networks);
        }
        return counts;
    }

private:
    int find(vector<int>& parent, int x) {
        while (parent[x] != x) {
            parent[x] = parent[parent[x]];
            x = parent[x];
        }
        return x;
    }
};
