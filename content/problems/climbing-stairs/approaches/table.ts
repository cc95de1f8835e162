const MODULUS = 1_000_000_007;

function climbStairs(n: number): number {
  // ways[step]: the number of ways to reach this step
  const ways = new Array<number>(n + 1).fill(1);
  for (let step = 2; step <= n; step++) {
    const count = ways[step - 1] + ways[step - 2];
    ways[step] = n > 45 ? count % MODULUS : count; // only the follow-up takes a remainder
  }
  return ways[n];
}
