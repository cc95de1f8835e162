function maxSubArray(nums: number[]): number {
  const cache = new Map<number, number>();

  // The largest sum of a subarray that ends at index i.
  function ending(i: number): number {
    if (i === 0) return nums[0];
    if (!cache.has(i)) cache.set(i, Math.max(nums[i], ending(i - 1) + nums[i]));
    return cache.get(i)!;
  }

  let best = nums[0];
  for (let i = 0; i < nums.length; i++) best = Math.max(best, ending(i));
  return best;
}
