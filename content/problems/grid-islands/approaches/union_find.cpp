class Solution {
public:
    int numIslands(vector<vector<char>>& grid) {
        int rows = grid.size();
        int columns = grid[0].size();
        parent.resize(rows * columns);
        iota(parent.begin(), parent.end(), 0);
        size.assign(rows * columns, 1);

        int land = 0;
        int joins = 0;
        for (int row = 0; row < rows; row++) {
            for (int column = 0; column < columns; column++) {
                if (grid[row][column] != '1') {
                    continue;
                }
                land++;
                int cell = row * columns + column;
                if (column + 1 < columns && grid[row][column + 1] == '1' && join(cell, cell + 1)) {
                    joins++;
                }
                if (row + 1 < rows && grid[row + 1][column] == '1' && join(cell, cell + columns)) {
                    joins++;
                }
            }
        }
        return land - joins;
    }

private:
    // A cell's index is row * columns + column.
    vector<int> parent;
    vector<int> size;

    // Returns whether the cells were in different groups.
    bool join(int cell, int neighbor) {
        int larger = root(cell);
        int smaller = root(neighbor);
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

    int root(int cell) {
        while (parent[cell] != cell) {
            parent[cell] = parent[parent[cell]]; // path halving
            cell = parent[cell];
        }
        return cell;
    }
};
