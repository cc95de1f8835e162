class Solution {
public:
    vector<long long> productExceptSelf(vector<int>& nums) {
        int n = nums.size();
        // Unsigned, because a partial product may overflow before it meets a zero.
        vector<unsigned long long> before(n, 1);
        for (int i = 1; i < n; i++) {
            before[i] = before[i - 1] * nums[i - 1];
        }
        vector<unsigned long long> after(n, 1);
        for (int i = n - 2; i >= 0; i--) {
            after[i] = after[i + 1] * nums[i + 1];
        }
        vector<long long> products(n);
        for (int i = 0; i < n; i++) {
            products[i] = before[i] * after[i];
        }
        return products;
    }
};
