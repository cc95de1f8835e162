class Solution {
public:
    int maxProduct(vector<int>& nums) {
        int best = nums[0];
        for (int start = 0; start < ssize(nums); start++) {
            int product = 1;
            for (int end = start; end < ssize(nums); end++) {
                product *= nums[end];
                best = max(best, product);
            }
        }
        return best;
    }
};
