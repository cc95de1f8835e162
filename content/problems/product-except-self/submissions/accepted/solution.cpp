class Solution {
public:
    vector<long long> productExceptSelf(vector<int>& nums) {
        int n = nums.size();
        vector<long long> products(n);
        // Unsigned, because a partial product may overflow before it meets a zero.
        unsigned long long left = 1;
        for (int i = 0; i < n; i++) {
            products[i] = left;
            left *= nums[i];
        }
        unsigned long long right = 1;
        for (int i = n - 1; i >= 0; i--) {
            products[i] *= right;
            right *= nums[i];
        }
        return products;
    }
};
