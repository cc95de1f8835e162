// Too slow: scans to the right of each bid.
class Solution {
    int[] nextHigher(int[] bids) {
        int[] result = new int[bids.length];
        for (int i = 0; i < bids.length; i++) {
            int j = i + 1;
            while (j < bids.length && bids[j] <= bids[i]) {
                j++;
            }
            result[i] = j < bids.length ? bids[j] : -1;
        }
        return result;
    }
}
