// Too slow: tries one speed after the other, up to a billion of them.
class Solution {
    int minEatingSpeed(int[] piles, int h) {
        int rate = 1;
        while (hoursNeeded(piles, rate) > h) {
            rate++;
        }
        return rate;
    }

    private static long hoursNeeded(int[] piles, int rate) {
        long h = 0;
        for (int backlog : piles) {
            h += (backlog + rate - 1L) / rate;
        }
        return h;
    }
}
