// Follow-up: merges each pair up to its middle, which takes linear time.
class Solution {
    double findMedianSortedArrays(int[] a, int[] b) {
        int total = a.length + b.length;
        int previous = 0;
        int current = 0;
        for (int i = 0, j = 0; i + j <= total / 2; ) {
            previous = current;
            current = j == b.length || (i < a.length && a[i] <= b[j]) ? a[i++] : b[j++];
        }
        return total % 2 == 1 ? current : (previous + current) / 2.0;
    }
}
