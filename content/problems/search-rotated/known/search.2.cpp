struct ForOnsite {
    vector<int> positions(vector<int>& ring, vector<int>& targets) {
        vector<int> found;
        for (int target : targets) found.push_back(Solution().search(ring, target));
        return found;
    }
};
