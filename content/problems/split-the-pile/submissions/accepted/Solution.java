class Solution {
    long countPiles(long boxes, int limit) {
        return piles(boxes, limit, new HashMap<>());
    }

    private long piles(long size, int limit, Map<Long, Long> memo) {
        if (size <= limit) {
            return 1;
        }
        if (memo.containsKey(size)) {
            return memo.get(size);
        }
        long third = (size + 2) / 3; // rounded up
        long answer = piles(third, limit, memo) + piles(size - third, limit, memo);
        memo.put(size, answer);
        return answer;
    }
}
