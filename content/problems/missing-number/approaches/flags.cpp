class Solution {
public:
    int missingNumber(vector<int>& nums) {
        vector<bool> seen(nums.size() + 1);
        for (int number : nums) {
            seen[number] = true;
        }
        return find(seen.begin(), seen.end(), false) - seen.begin();
    }
};
