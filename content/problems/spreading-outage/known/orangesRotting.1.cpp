struct ForOnsite {
    int minutesToSpread(vector<string>& grid) {
        vector<vector<int>> oranges;
        for (const string& row : grid) {
            oranges.emplace_back();
            for (char cell : row) oranges.back().push_back(cell == 'X' ? 2 : cell == 'H' ? 1 : 0);
        }
        return Solution().orangesRotting(oranges);
    }
};
