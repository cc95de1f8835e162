class Solution {
public:
    vector<vector<int>> fourSum(vector<int>& nums, int target) {
        ranges::sort(nums);
        vector<vector<int>> result;
        for (int a = 0; a < ssize(nums); a++) {
            if (a > 0 && nums[a] == nums[a - 1]) {
                continue;
            }
            for (int b = a + 1; b < ssize(nums); b++) {
                if (b > a + 1 && nums[b] == nums[b - 1]) {
                    continue;
                }
                long long needed = (long long) target - nums[a] - nums[b];
                int left = b + 1;
                int right = ssize(nums) - 1;
                while (left < right) {
                    int third = nums[left];
                    int pairSum = third + nums[right];
                    if (pairSum < needed) {
                        left++;
                    } else if (pairSum > needed) {
                        right--;
                    } else {
                        result.push_back({nums[a], nums[b], third, nums[right]});
                        while (left < right && nums[left] == third) {
                            left++;
                        }
                    }
                }
            }
        }
        return result;
    }
};
