class Solution {
public:
    bool containsDuplicate(vector<int>& nums) {
        vector<int> sorted = nums;
        ranges::sort(sorted);
        for (int i = 1; i < ssize(sorted); i++) {
            if (sorted[i] == sorted[i - 1]) {
                return true;
            }
        }
        return false;
    }
};
