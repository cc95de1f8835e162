// Wrong: returns one too many, as if 0 were a total.
class Solution {
    int countTotals(int[] stamps) {
        int sum = Arrays.stream(stamps).sum();
        boolean[] reachable = new boolean[sum + 1];
        reachable[0] = true;
        for (int stamp : stamps) {
            for (int total = sum; total >= stamp; total--) {
                reachable[total] = reachable[total] || reachable[total - stamp];
            }
        }
        int count = 0;
        for (int total = 0; total <= sum; total++) {
            if (reachable[total]) {
                count++;
            }
        }
        return count;
    }
}
