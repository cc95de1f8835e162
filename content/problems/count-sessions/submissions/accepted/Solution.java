import java.util.Arrays;

class Solution {
    int countSessions(int[] times, int timeout) {
        Arrays.sort(times);
        int sessions = 1;
        for (int i = 1; i < times.length; i++) {
            if (times[i] - times[i - 1] > timeout) {
                sessions++;
            }
        }
        return sessions;
    }
}
