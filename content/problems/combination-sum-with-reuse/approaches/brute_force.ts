// Stores the combinations for each sum, one candidate after the other.
function combinationSum(candidates: number[], target: number): number[][] {
  const bySum = Array.from({ length: target + 1 }, (): number[][] => []);
  bySum[0].push([]);
  for (const candidate of candidates) {
    for (let sum = candidate; sum <= target; sum++) {
      for (const smaller of bySum[sum - candidate]) bySum[sum].push([...smaller, candidate]);
    }
  }
  return bySum[target];
}
