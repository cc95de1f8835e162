class Solution {
    boolean canCross(int[] river, int shortJump, int longJump) {
        return crosses(river, shortJump, longJump, 0, new HashMap<>());
    }

    /// Whether you can get to the last position after landing on index i.
    private boolean crosses(
            int[] river, int shortJump, int longJump, int i, Map<Integer, Boolean> memo) {
        if (i >= river.length || river[i] == 0) {
            return false;
        }
        if (i == river.length - 1) {
            return true;
        }
        if (memo.containsKey(i)) {
            return memo.get(i);
        }
        boolean answer =
                crosses(river, shortJump, longJump, i + shortJump, memo)
                        || crosses(river, shortJump, longJump, i + longJump, memo);
        memo.put(i, answer);
        return answer;
    }
}
