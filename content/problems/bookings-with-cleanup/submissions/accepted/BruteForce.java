/// Tries every request that fits as the next booking.
class Solution {
    int maxBookings(int[][] requests, int cleanup) {
        return mostFrom(0, requests, cleanup);
    }

    private int mostFrom(int readyAt, int[][] requests, int cleanup) {
        int best = 0;
        for (int[] request : requests) {
            if (request[0] >= readyAt) {
                best = Math.max(best, 1 + mostFrom(request[1] + cleanup, requests, cleanup));
            }
        }
        return best;
    }
}
