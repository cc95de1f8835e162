// Too slow: tries over a billion bit patterns.
class Solution {
    String baseNeg2(int n) {
        for (int pattern = 0; ; pattern++) {
            long value = 0;
            long weight = 1;
            for (int rest = pattern; rest > 0; rest >>= 1) {
                value += (rest & 1) * weight;
                weight *= -2;
            }
            if (value == n) {
                return Integer.toBinaryString(pattern);
            }
        }
    }
}
