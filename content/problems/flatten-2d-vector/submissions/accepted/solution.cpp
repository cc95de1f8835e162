class Vector2D {
public:
    Vector2D(vector<vector<int>>& vec) : rows(vec) {
        skipFinishedRows();
    }

    int next() {
        int value = rows[row][column];
        column++;
        skipFinishedRows();
        return value;
    }

    bool hasNext() {
        return row < ssize(rows);
    }

private:
    const vector<vector<int>>& rows; // not a copy, so it must outlive the iterator
    int row = 0;
    int column = 0;

    void skipFinishedRows() {
        while (row < ssize(rows) && column == ssize(rows[row])) {
            row++;
            column = 0;
        }
    }
};
