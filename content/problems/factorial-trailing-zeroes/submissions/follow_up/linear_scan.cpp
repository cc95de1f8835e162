// Follow-up: looks at every multiple of 5.
class Solution {
public:
    int trailingZeroes(int n) {
        int zeros = 0;
        for (int i = 1; i <= n / 5; i++) {
            zeros++;
            for (int rest = i; rest % 5 == 0; rest /= 5) zeros++;
        }
        return zeros;
    }
};
