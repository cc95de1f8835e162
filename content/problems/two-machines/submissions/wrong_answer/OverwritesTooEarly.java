// Wrong: pays for a step on both machines when it moves to the second one.
class Solution {
    int minTime(int[] first, int[] second, int moveTime) {
        int onFirst = 0;
        int onSecond = 0;
        for (int i = 0; i < first.length; i++) {
            onFirst = first[i] + Math.min(onFirst, onSecond + moveTime);
            onSecond = second[i] + Math.min(onSecond, onFirst + moveTime);
        }
        return Math.min(onFirst, onSecond);
    }
}
