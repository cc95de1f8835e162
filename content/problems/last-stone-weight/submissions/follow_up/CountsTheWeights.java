/// Follow-up: counts the stones of each weight up to 1,000.
class Solution {
    int lastStoneWeight(int[] stones) {
        int[] counts = new int[1_001];
        for (int weight : stones) {
            counts[weight]++;
        }
        int held = 0;
        int weight = 1_000;
        while (weight > 0) {
            if (counts[weight] == 0) {
                weight--;
                continue;
            }
            counts[weight]--;
            if (held == 0) {
                held = weight;
            } else if (held - weight > weight) {
                held -= weight;
            } else {
                counts[held - weight]++;
                held = 0;
            }
        }
        return held;
    }
}
