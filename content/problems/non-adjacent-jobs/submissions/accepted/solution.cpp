class Solution {
public:
    long long bestTotal(vector<int>& values) {
        long long previous = 0; // best total without the last slot
        long long best = 0; // best total so far
        for (int value : values) {
            long long used = previous + value;
            previous = best;
            best = max(best, used);
        }
        return best;
    }
};
