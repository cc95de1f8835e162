class Solution {
public:
    int maxSubarraySumCircular(vector<int>& nums) {
        int total = 0;
        int maxEnding = 0;
        int minEnding = 0;
        int largest = INT_MIN;
        int smallest = INT_MAX;
        for (int value : nums) {
            total += value;
            maxEnding = max(value, maxEnding + value);
            minEnding = min(value, minEnding + value);
            largest = max(largest, maxEnding);
            smallest = min(smallest, minEnding);
        }
        return smallest == total ? largest : max(largest, total - smallest);
    }
};
