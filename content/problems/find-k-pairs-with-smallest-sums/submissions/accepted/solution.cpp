class Solution {
public:
    vector<vector<int>> kSmallestPairs(vector<int>& nums1, vector<int>& nums2, int k) {
        using Cell = tuple<int, int, int>; // sum, i, j
        priority_queue<Cell, vector<Cell>, greater<>> heap;
        heap.emplace(nums1[0] + nums2[0], 0, 0);
        vector<vector<int>> pairs;
        while (ssize(pairs) < k) {
            auto [sum, i, j] = heap.top();
            heap.pop();
            pairs.push_back({nums1[i], nums2[j]});
            if (j + 1 < ssize(nums2)) {
                heap.emplace(nums1[i] + nums2[j + 1], i, j + 1);
            }
            if (j == 0 && i + 1 < ssize(nums1)) { // start the next row
                heap.emplace(nums1[i + 1] + nums2[j], i + 1, j);
            }
        }
        return pairs;
    }
};
