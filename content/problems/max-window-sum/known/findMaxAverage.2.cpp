struct ForOnsite {
    long long maxWindowSum(vector<int>& values, int k) {
        return llround(Solution().findMaxAverage(values, k) * k);
    }
};
