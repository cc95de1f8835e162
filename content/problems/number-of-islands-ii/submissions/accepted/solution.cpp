class Solution {
public:
    vector<int> numIslands2(int m, int n, vector<vector<int>>& positions) {
        vector land(m, vector<bool>(n));
        parent.resize(m * n);
        iota(parent.begin(), parent.end(), 0);
        vector<int> counts;
        int islands = 0;
        for (const auto& position : positions) {
            int row = position[0];
            int col = position[1];
            if (!land[row][col]) {
                land[row][col] = true;
                islands++;
            }
            pair<int, int> neighbors[] = {
                {row - 1, col}, {row + 1, col}, {row, col - 1}, {row, col + 1}};
            for (auto [r, c] : neighbors) {
                bool isLand = r >= 0 && r < m && c >= 0 && c < n && land[r][c];
                if (isLand && unite(row * n + col, r * n + c)) {
                    islands--;
                }
            }
            counts.push_back(islands);
        }
        return counts;
    }

private:
    vector<int> parent;

    bool unite(int a, int b) {
        int rootA = find(a);
        int rootB = find(b);
        parent[rootA] = rootB;
        return rootA != rootB;
    }

    int find(int cell) {
        if (parent[cell] != cell) {
            parent[cell] = find(parent[cell]);
        }
        return parent[cell];
    }
};
