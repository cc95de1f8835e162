class Solution {
public:
    vector<long long> productExceptSelf(vector<int>& nums) {
        vector<long long> products(nums.size());
        for (int i = 0; i < ssize(nums); i++) {
            // Unsigned, because a partial product may overflow before it meets a zero.
            unsigned long long product = 1;
            for (int j = 0; j < ssize(nums); j++) {
                if (j != i) {
                    product *= nums[j];
                }
            }
            products[i] = product;
        }
        return products;
    }
};
