// Too slow: searches the whole log for a click that came shortly before each one.
class Solution {
    int countSessions(int[] times, int timeout) {
        int sessions = 0;
        for (int i = 0; i < times.length; i++) {
            boolean starts = true;
            for (int j = 0; j < times.length; j++) {
                boolean earlier = times[j] < times[i] || (times[j] == times[i] && j < i);
                if (earlier && times[i] - times[j] <= timeout) {
                    starts = false;
                }
            }
            if (starts) {
                sessions++;
            }
        }
        return sessions;
    }
}
