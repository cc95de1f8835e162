class Solution {
public:
    long long maxWindowSum(vector<int>& values, int k) {
        long long sum = accumulate(values.begin(), values.begin() + k, 0LL);
        long long best = sum;
        for (int i = k; i < ssize(values); i++) {
            sum += (long long) values[i] - values[i - k]; // slide the window by one
            best = max(best, sum);
        }
        return best;
    }
};
