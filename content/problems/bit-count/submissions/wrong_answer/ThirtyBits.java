// Wrong: only checks the lowest 30 bits.
class Solution {
    int hammingWeight(long n) {
        int count = 0;
        for (int i = 0; i < 30; i++) {
            count += (int) (n >> i & 1);
        }
        return count;
    }
}
