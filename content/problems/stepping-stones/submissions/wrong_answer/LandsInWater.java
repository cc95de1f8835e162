// Wrong: allows landing in the water.
class Solution {
    boolean canCross(int[] river, int shortJump, int longJump) {
        return crosses(river, shortJump, longJump, 0, new HashMap<>());
    }

    private boolean crosses(
            int[] river, int shortJump, int longJump, int i, Map<Integer, Boolean> memo) {
        if (i >= river.length) {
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
