class Solution {
    int hammingWeight(long n) {
        int count = 0;
        while (n != 0) {
            count += (int) (n & 1);
            n >>>= 1; // shifts in a 0, so a negative n reaches 0, too
        }
        return count;
    }
}
