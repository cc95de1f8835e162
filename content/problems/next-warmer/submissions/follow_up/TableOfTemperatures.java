/// Follow-up: remembers the next minute for each temperature up to 100.
class Solution {
    int[] nextWarmer(int[] readings) {
        int[] next = new int[101];
        int[] waits = new int[readings.length];
        for (int i = readings.length - 1; i >= 0; i--) {
            for (int warmer = readings[i] + 1; warmer <= 100; warmer++) {
                if (next[warmer] > 0 && (waits[i] == 0 || next[warmer] - i < waits[i])) {
                    waits[i] = next[warmer] - i;
                }
            }
            next[readings[i]] = i;
        }
        return waits;
    }
}
