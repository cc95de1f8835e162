class DetectSquares {
public:
    void add(vector<int>& point) {
        copies[point[0]][point[1]]++;
    }

    int count(vector<int>& point) {
        int x = point[0];
        int y = point[1];
        int squares = 0;
        for (const auto& [oppositeX, column] : copies) {
            for (auto [oppositeY, opposite] : column) {
                if (oppositeX != x && abs(oppositeX - x) == abs(oppositeY - y)) {
                    squares += opposite * copiesAt(oppositeX, y) * copiesAt(x, oppositeY);
                }
            }
        }
        return squares;
    }

private:
    unordered_map<int, unordered_map<int, int>> copies; // by x, then y

    int copiesAt(int x, int y) const {
        return copies.contains(x) && copies.at(x).contains(y) ? copies.at(x).at(y) : 0;
    }
};
