function rob(nums: number[]): number {
  // The best total for the first i houses.
  function best(i: number): number {
    if (i <= 0) return 0;
    return Math.max(best(i - 1), best(i - 2) + nums[i - 1]);
  }

  return best(nums.length);
}
