class Solution {
public:
    void nextPermutation(vector<int>& nums) {
        int pivot = ssize(nums) - 2;
        while (pivot >= 0 && nums[pivot] >= nums[pivot + 1]) {
            pivot--;
        }
        if (pivot >= 0) {
            int successor = ssize(nums) - 1;
            while (nums[successor] <= nums[pivot]) {
                successor--;
            }
            swap(nums[pivot], nums[successor]);
        }
        for (int left = pivot + 1, right = ssize(nums) - 1; left < right; left++, right--) {
            swap(nums[left], nums[right]);
        }
    }
};
