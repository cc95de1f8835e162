const MODULUS = 1_000_000_007;

function climbStairs(stages: number): number {
  let previous = 0; // ways to reach the previous step
  let ways = 1; // ways to reach the current step
  for (let stage = 1; stage <= stages; stage++) {
    const next = previous + ways;
    previous = ways;
    ways = stages > 45 ? next % MODULUS : next; // only the follow-up takes a remainder
  }
  return ways;
}
