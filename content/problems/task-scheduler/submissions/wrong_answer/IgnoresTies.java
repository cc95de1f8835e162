// Wrong: assumes only one task type has the highest count.
class Solution {
    int leastInterval(String tasks, int n) {
        int[] counts = new int[26];
        int most = 0;
        for (char task : tasks.toCharArray()) {
            counts[task - 'A']++;
            most = Math.max(most, counts[task - 'A']);
        }
        return Math.max(tasks.length(), (most - 1) * (n + 1) + 1);
    }
}
