// Wrong: tests 64 positions with a 32-bit mask, which wraps around and counts the low bits twice.
class Solution {
    int hammingWeight(long n) {
        int count = 0;
        for (int i = 0; i < 64; i++) {
            if ((n & (1 << i)) != 0) {
                count++;
            }
        }
        return count;
    }
}
