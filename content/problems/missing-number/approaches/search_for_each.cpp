class Solution {
public:
    int missingNumber(vector<int>& nums) {
        for (int number = 0; number < ssize(nums); number++) {
            if (!ranges::contains(nums, number)) { // scans the array
                return number;
            }
        }
        return nums.size();
    }
};
