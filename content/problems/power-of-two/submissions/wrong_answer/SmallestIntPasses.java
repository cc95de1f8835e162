// Wrong: accepts the smallest 32-bit integer, which has a single 1 bit but is negative.
class Solution {
    boolean isPowerOfTwo(int n) {
        return Integer.bitCount(n) == 1;
    }
}
