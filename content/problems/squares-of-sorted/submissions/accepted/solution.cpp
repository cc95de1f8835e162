class Solution {
public:
    vector<long long> sortedSquares(vector<int>& nums) {
        vector<long long> squares(nums.size());
        int left = 0;
        int right = ssize(nums) - 1;
        for (int index = ssize(nums) - 1; index >= 0; index--) {
            long long largest = abs(nums[left]) > abs(nums[right]) ? nums[left++] : nums[right--];
            squares[index] = largest * largest;
        }
        return squares;
    }
};
