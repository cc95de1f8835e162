class Solution {
public:
    long long countPiles(long long boxes, int limit) {
        unordered_map<long long, long long> memo;
        return piles(boxes, limit, memo);
    }

private:
    long long piles(long long size, int limit, unordered_map<long long, long long>& memo) {
        if (size <= limit) {
            return 1;
        }
        if (memo.contains(size)) {
            return memo[size];
        }
        long long third = (size + 2) / 3; // rounded up
        long long answer = piles(third, limit, memo) + piles(size - third, limit, memo);
        memo[size] = answer;
        return answer;
    }
};
