class Solution {
public:
    int shortestHops(vector<string>& mesh) {
        constexpr int NOT_REACHED = -1;
        constexpr int STEPS[4][2] = {{-1, 0}, {1, 0}, {0, -1}, {0, 1}};
        int rows = ssize(mesh);
        int columns = ssize(mesh[0]);
        vector hops(rows, vector<int>(columns, NOT_REACHED));
        queue<pair<int, int>> reached;
        if (mesh[0][0] == '.') {
            hops[0][0] = 0;
            reached.emplace(0, 0);
        }
        while (!reached.empty()) {
            auto [row, column] = reached.front();
            reached.pop();
            for (auto [dr, dc] : STEPS) {
                int r = row + dr;
                int c = column + dc;
                bool isWorking = r >= 0 && r < rows && c >= 0 && c < columns && mesh[r][c] == '.';
                if (isWorking && hops[r][c] == NOT_REACHED) {
                    hops[r][c] = hops[row][column] + 1;
                    reached.emplace(r, c);
                }
            }
        }
        return hops[rows - 1][columns - 1];
    }
};
