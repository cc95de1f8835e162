// Wrong: squares its guess in a 32-bit integer, which overflows.
class Solution {
    int mySqrt(int x) {
        int low = 0;
        int high = x;
        while (low < high) {
            int mid = high - (high - low) / 2;
            if (mid * mid <= x) {
                low = mid;
            } else {
                high = mid - 1;
            }
        }
        return low;
    }
}
