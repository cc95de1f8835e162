struct ForOnsite {
    int palindromePartitions(string text) {
        return Solution().minCut(text) + 1;
    }
};
