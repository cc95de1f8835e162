class Solution {
public:
    int removeDuplicates(vector<int>& nums) {
        int write = 0;
        for (int num : nums) {
            if (write == 0 || num != nums[write - 1]) {
                nums[write++] = num;
            }
        }
        return write;
    }
};
