class Solution {
    int minTime(int[] first, int[] second, int moveTime) {
        int onFirst = 0; // the minimum time so far, ending on the first machine
        int onSecond = 0; // the same for the second machine
        for (int i = 0; i < first.length; i++) {
            int nextFirst = first[i] + Math.min(onFirst, onSecond + moveTime);
            int nextSecond = second[i] + Math.min(onSecond, onFirst + moveTime);
            onFirst = nextFirst;
            onSecond = nextSecond;
        }
        return Math.min(onFirst, onSecond);
    }
}
