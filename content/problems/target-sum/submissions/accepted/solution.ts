function findTargetSumWays(nums: number[], target: number): number {
  // Twice the sum of the positive numbers.
  const twice = nums.reduce((sum, num) => sum + num, 0) + target;
  if (twice < 0 || twice % 2 === 1) return 0;
  const ways = new Array<number>(twice / 2 + 1).fill(0);
  ways[0] = 1;
  for (const num of nums) {
    for (let sum = twice / 2; sum >= num; sum--) ways[sum] += ways[sum - num];
  }
  return ways[twice / 2];
}
