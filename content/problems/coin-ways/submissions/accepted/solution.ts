const MODULUS = 1_000_000_007;

function change(amount: number, coins: number[]): number {
  const ways = new Int32Array(amount + 1); // ways[sum] uses only the coins seen so far
  ways[0] = 1;
  for (const coin of coins) {
    // Go up, so that the same coin can be used more than once.
    for (let sum = coin; sum <= amount; sum++) {
      ways[sum] = (ways[sum] + ways[sum - coin]) % MODULUS;
    }
  }
  return ways[amount];
}
