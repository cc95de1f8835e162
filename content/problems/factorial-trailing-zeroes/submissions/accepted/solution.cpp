class Solution {
public:
    int trailingZeroes(int n) {
        int zeros = 0;
        while (n != 0) {
            n /= 5; // the multiples of the next power of 5
            zeros += n;
        }
        return zeros;
    }
};
