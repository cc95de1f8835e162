// Wrong: rejects some orders that can be filled in a huge number of ways.
class Solution {
    boolean canFill(int[] packs, int order) {
        int[] ways = new int[order + 1];
        ways[0] = 1;
        for (int size : packs) {
            for (int total = size; total <= order; total++) {
                ways[total] += ways[total - size];
            }
        }
        return ways[order] > 0;
    }
}
