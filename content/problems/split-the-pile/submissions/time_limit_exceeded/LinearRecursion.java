// Too slow: makes every split, and there can be almost a trillion.
class Solution {
    long countPiles(long boxes, int limit) {
        Deque<Long> pending = new ArrayDeque<>(List.of(boxes));
        long count = 0;
        while (!pending.isEmpty()) {
            long size = pending.pop();
            if (size > limit) {
                pending.push(2 * size / 3);
                pending.push(Math.ceilDiv(size, 3));
            } else {
                count++;
            }
        }
        return count;
    }
}
