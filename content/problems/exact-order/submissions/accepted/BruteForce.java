/// Tries every number of packs of each size.
class Solution {
    boolean canFill(int[] packs, int order) {
        return fills(packs, 0, order);
    }

    private boolean fills(int[] packs, int i, int left) {
        if (i == packs.length) {
            return left == 0;
        }
        for (int used = 0; used <= left; used += packs[i]) {
            if (fills(packs, i + 1, left - used)) {
                return true;
            }
        }
        return false;
    }
}
