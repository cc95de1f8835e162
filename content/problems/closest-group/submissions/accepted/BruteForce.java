/// Tries every lowest and highest rating, and counts the players between them.
class Solution {
    int smallestSpread(int[] ratings, int k) {
        int best = Integer.MAX_VALUE;
        for (int low : ratings) {
            for (int high : ratings) {
                int players = 0;
                for (int rating : ratings) {
                    if (low <= rating && rating <= high) {
                        players++;
                    }
                }
                if (players >= k) {
                    best = Math.min(best, high - low);
                }
            }
        }
        return best;
    }
}
