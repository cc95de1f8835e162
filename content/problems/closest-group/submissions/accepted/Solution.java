import java.util.Arrays;

class Solution {
    int smallestSpread(int[] ratings, int k) {
        Arrays.sort(ratings);
        int best = Integer.MAX_VALUE;
        for (int i = 0; i + k <= ratings.length; i++) {
            best = Math.min(best, ratings[i + k - 1] - ratings[i]);
        }
        return best;
    }
}
