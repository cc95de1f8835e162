class Solution {
public:
    vector<vector<int>> floodFill(vector<vector<int>>& image, int sr, int sc, int color) {
        int old = image[sr][sc];
        if (old == color) {
            return image;
        }
        stack<pair<int, int>> waiting;
        image[sr][sc] = color;
        waiting.emplace(sr, sc);
        while (!waiting.empty()) {
            auto [row, column] = waiting.top();
            waiting.pop();
            for (auto [dr, dc] : STEPS) {
                int r = row + dr;
                int c = column + dc;
                bool inside = r >= 0 && r < ssize(image) && c >= 0 && c < ssize(image[0]);
                if (inside && image[r][c] == old) {
                    image[r][c] = color;
                    waiting.emplace(r, c);
                }
            }
        }
        return image;
    }

private:
    static constexpr pair<int, int> STEPS[] = {{-1, 0}, {1, 0}, {0, -1}, {0, 1}};
};
