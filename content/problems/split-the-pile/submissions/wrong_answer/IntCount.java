// Wrong: keeps the number of piles in 32 bits, so it overflows.
class Solution {
    long countPiles(long boxes, int limit) {
        return piles(boxes, limit, new HashMap<>());
    }

    private int piles(long size, int limit, Map<Long, Integer> memo) {
        if (size <= limit) {
            return 1;
        }
        if (memo.containsKey(size)) {
            return memo.get(size);
        }
        long third = (size + 2) / 3;
        int answer = piles(third, limit, memo) + piles(size - third, limit, memo);
        memo.put(size, answer);
        return answer;
    }
}
