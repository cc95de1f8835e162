// Wrong: puts every reversed bit one position too high.
class Solution {
    int reverseBits(int n) {
        int reversed = 0;
        for (int i = 0; i < 32; i++) {
            reversed |= n & 1;
            reversed <<= 1;
            n >>>= 1;
        }
        return reversed;
    }
}
