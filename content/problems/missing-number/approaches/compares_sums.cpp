class Solution {
public:
    int missingNumber(vector<int>& nums) {
        long long n = nums.size(); // n * (n + 1) may not fit into 32 bits
        long long missing = n * (n + 1) / 2;
        for (int num : nums) {
            missing -= num;
        }
        return missing;
    }
};
