class Solution {
public:
    int change(int amount, vector<int>& coins) {
        constexpr int MODULUS = 1'000'000'007;
        vector<int> ways(amount + 1); // ways[sum] uses only the coins seen so far
        ways[0] = 1;
        for (int coin : coins) {
            // Go up, so that the same coin can be used more than once.
            for (int sum = coin; sum <= amount; sum++) {
                ways[sum] = (ways[sum] + ways[sum - coin]) % MODULUS;
            }
        }
        return ways[amount];
    }
};
