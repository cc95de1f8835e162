struct ForOnsite {
    void merge(vector<int>& first, int count, vector<int>& second) {
        Solution().merge(first, count, second, second.size());
    }
};
