struct ForOnsite {
    vector<double> medians(vector<vector<int>>& arrays, vector<vector<int>>& pairs) {
        // A solution may append one array to the other, so each side has its own copies.
        vector<vector<int>> firsts = arrays, seconds = arrays;
        vector<double> result;
        for (const vector<int>& pair : pairs) {
            vector<int>& a = firsts[pair[0]];
            vector<int>& b = seconds[pair[1]];
            const int* before = a.data();
            result.push_back(Solution().findMedianSortedArrays(a, b));
            if (a.data() != before && b.data() == before) a.swap(b);
            if (a.size() != arrays[pair[0]].size()) a = arrays[pair[0]];
            if (b.size() != arrays[pair[1]].size()) b = arrays[pair[1]];
        }
        return result;
    }
};
