class Solution {
    int countTotals(int[] stamps) {
        int sum = Arrays.stream(stamps).sum();
        boolean[] reachable = new boolean[sum + 1];
        reachable[0] = true;
        for (int stamp : stamps) {
            for (int total = sum; total >= stamp; total--) { // downward: each stamp once
                reachable[total] = reachable[total] || reachable[total - stamp];
            }
        }
        int count = 0;
        for (int total = 1; total <= sum; total++) {
            if (reachable[total]) {
                count++;
            }
        }
        return count;
    }
}
