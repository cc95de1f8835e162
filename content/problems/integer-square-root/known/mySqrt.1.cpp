struct ForOnsite {
    vector<long long> squareRoots(vector<int>& values) {
        vector<long long> roots;
        for (int value : values) roots.push_back(Solution().mySqrt(value));
        return roots;
    }
};
