// Adds up, over the place of the last deployment of two stages, all earlier values: n²
// steps.
class Solution {
    int climbStairs(int stages) {
        long[] ways = new long[stages + 1];
        for (int stage = 0; stage <= stages; stage++) {
            ways[stage] = 1; // only single stages
            for (int before = 0; before + 2 <= stage; before++) {
                long sum = ways[stage] + ways[before];
                ways[stage] = stages > 45 ? sum % 1_000_000_007 : sum;
            }
        }
        return (int) ways[stages];
    }
}
