// Follow-up: walks uphill one step at a time.
class Solution {
public:
    int findPeakElement(vector<int>& nums) {
        return is_sorted_until(nums.begin(), nums.end()) - nums.begin() - 1;
    }
};
