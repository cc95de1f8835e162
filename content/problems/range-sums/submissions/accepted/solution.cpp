class NumArray {
public:
    NumArray(vector<int>& nums) : prefix(nums.size() + 1) {
        for (int i = 0; i < ssize(nums); i++) {
            prefix[i + 1] = prefix[i] + nums[i];
        }
    }

    long long sumRange(int left, int right) {
        return prefix[right + 1] - prefix[left];
    }

private:
    vector<long long> prefix; // prefix[i] is the sum of the first i values
};
