/// Follows every route, one at a time.
class Solution {
    boolean canCross(int[] river, int shortJump, int longJump) {
        Deque<Integer> pending = new ArrayDeque<>(List.of(0));
        while (!pending.isEmpty()) {
            int from = pending.pop();
            if (from == river.length - 1) {
                return true;
            }
            for (int to : new int[] {from + shortJump, from + longJump}) {
                if (to < river.length && river[to] == 1) {
                    pending.push(to);
                }
            }
        }
        return false;
    }
}
