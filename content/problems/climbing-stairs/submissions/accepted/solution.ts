const MODULUS = 1_000_000_007;

function countWays(stages: number): number {
  let previous = 0; // ways to reach the previous step
  let ways = 1; // ways to reach the current step
  for (let stage = 1; stage <= stages; stage++) {
    const next = (previous + ways) % MODULUS;
    previous = ways;
    ways = next;
  }
  return ways;
}
