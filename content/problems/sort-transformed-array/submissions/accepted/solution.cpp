class Solution {
public:
    vector<int> sortTransformedArray(vector<int>& nums, int a, int b, int c) {
        int n = ssize(nums);
        vector<int> values;
        for (int x : nums) {
            values.push_back(a * x * x + b * x + c);
        }
        vector<int> result(n);
        int left = 0;
        int right = n - 1;
        for (int i = 0; i < n; i++) {
            int taken = a > 0 ? max(values[left], values[right]) : min(values[left], values[right]);
            result[a > 0 ? n - 1 - i : i] = taken;
            if (taken == values[left]) {
                left++;
            } else {
                right--;
            }
        }
        return result;
    }
};
