class Solution {
public:
    int largestIsland(vector<vector<int>>& grid) {
        side = ssize(grid);
        labels.assign(side, vector<int>(side));
        sizes = {0}; // label 0 is water
        for (int row = 0; row < side; row++) {
            for (int col = 0; col < side; col++) {
                if (grid[row][col] == 1 && labels[row][col] == 0) {
                    sizes.push_back(fill(grid, {row, col}, ssize(sizes)));
                }
            }
        }
        int largest = ranges::max(sizes);
        for (int row = 0; row < side; row++) {
            for (int col = 0; col < side; col++) {
                if (grid[row][col] == 0) {
                    largest = max(largest, mergedSize(row, col));
                }
            }
        }
        return largest;
    }

private:
    using Cell = pair<int, int>;

    int side = 0;
    vector<vector<int>> labels;
    vector<int> sizes;

    // Labels an island and returns its size.
    int fill(const vector<vector<int>>& grid, Cell start, int label) {
        vector<Cell> stack{start};
        int size = 0;
        while (!stack.empty()) {
            auto [row, col] = stack.back();
            stack.pop_back();
            if (grid[row][col] == 1 && labels[row][col] == 0) {
                labels[row][col] = label;
                size++;
                for (Cell next : neighbors(row, col)) {
                    stack.push_back(next);
                }
            }
        }
        return size;
    }

    int mergedSize(int row, int col) const {
        set<int> counted;
        int size = 1;
        for (auto [r, c] : neighbors(row, col)) {
            if (counted.insert(labels[r][c]).second) {
                size += sizes[labels[r][c]];
            }
        }
        return size;
    }

    vector<Cell> neighbors(int row, int col) const {
        vector<Cell> cells{{row - 1, col}, {row + 1, col}, {row, col - 1}, {row, col + 1}};
        erase_if(cells, [&](Cell cell) {
            auto [r, c] = cell;
            return r < 0 || r >= side || c < 0 || c >= side;
        });
        return cells;
    }
};
