// Wrong: the smallest int is negative, but has a single set bit.
class Solution {
    boolean isPowerOfTwo(int n) {
        return Integer.bitCount(n) == 1;
    }
}
