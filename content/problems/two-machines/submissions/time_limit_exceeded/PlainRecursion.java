// Too slow: solves the remaining steps again for every way to get to them.
class Solution {
    int minTime(int[] first, int[] second, int moveTime) {
        int[][] times = {first, second};
        return Math.min(best(times, moveTime, 0, 0), best(times, moveTime, 1, 0));
    }

    private int best(int[][] times, int moveTime, int machine, int step) {
        if (step == times[machine].length) {
            return 0;
        }
        int stay = best(times, moveTime, machine, step + 1);
        int move = moveTime + best(times, moveTime, 1 - machine, step + 1);
        return times[machine][step] + Math.min(stay, move);
    }
}
