struct ForOnsite {
    vector<vector<char>> captureRegions(vector<vector<char>>& board) {
        Solution().solve(board);
        return board;
    }
};
