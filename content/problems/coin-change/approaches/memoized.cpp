class Solution {
public:
    int coinChange(vector<int>& coins, int amount) {
        cache.assign(amount + 1, nullopt);
        int answer = fewest(coins, amount);
        return answer == unpayable ? -1 : answer;
    }

private:
    static constexpr int unpayable = 1'000'000'000; // more coins than any amount needs

    vector<optional<int>> cache;

    int fewest(const vector<int>& coins, int rest) {
        if (rest == 0) {
            return 0;
        }
        if (cache[rest].has_value()) {
            return *cache[rest];
        }
        int best = unpayable;
        for (int coin : coins) {
            if (coin <= rest) {
                best = min(best, 1 + fewest(coins, rest - coin));
            }
        }
        cache[rest] = best;
        return best;
    }
};
