function maxSubArray(nums: number[]): number {
  // The largest sum of a subarray that ends at index i.
  function ending(i: number): number {
    if (i === 0) return nums[0];
    return Math.max(nums[i], ending(i - 1) + nums[i]);
  }

  let best = nums[0];
  for (let i = 0; i < nums.length; i++) best = Math.max(best, ending(i));
  return best;
}
