import java.util.Arrays;
import java.util.Comparator;

class Solution {
    int maxBookings(int[][] requests, int cleanup) {
        Arrays.sort(requests, Comparator.comparingInt(request -> request[1]));
        int readyAt = 0;
        int accepted = 0;
        for (int[] request : requests) {
            if (request[0] >= readyAt) {
                accepted++;
                readyAt = request[1] + cleanup;
            }
        }
        return accepted;
    }
}
