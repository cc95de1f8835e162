const MODULUS = 1_000_000_007;

function climbStairs(n: number): number {
  const cache = new Map<number, number>();

  // The number of ways to reach this step.
  function ways(step: number): number {
    if (step <= 1) return 1;
    if (!cache.has(step)) {
      const count = ways(step - 1) + ways(step - 2);
      cache.set(step, n > 45 ? count % MODULUS : count); // only the follow-up takes a remainder
    }
    return cache.get(step)!;
  }

  return ways(n);
}
