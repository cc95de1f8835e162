struct ForOnsite {
    vector<vector<int>> ranges(vector<int>& sorted, vector<int>& targets) {
        vector<vector<int>> found;
        for (int target : targets) found.push_back(Solution().searchRange(sorted, target));
        return found;
    }
};
