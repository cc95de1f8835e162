// Too slow: tests the versions one by one.
class Solution {
    int firstBad(int n, int[] periods, long limit) {
        for (int version = 1; ; version++) {
            long size = 0;
            for (int period : periods) {
                size += version / period;
            }
            if (size > limit) {
                return version;
            }
        }
    }
}
