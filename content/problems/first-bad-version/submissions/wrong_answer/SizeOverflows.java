// Wrong: misjudges versions because the sum that determines whether they're bad overflows 32 bits.
class Solution {
    int firstBad(int n, int[] periods, long limit) {
        int low = 1;
        int high = n;
        while (low < high) {
            int middle = low + (high - low) / 2;
            if (size(middle, periods) > limit) {
                high = middle;
            } else {
                low = middle + 1;
            }
        }
        return low;
    }

    private long size(int version, int[] periods) {
        int size = 0;
        for (int period : periods) {
            size += version / period;
        }
        return size;
    }
}
