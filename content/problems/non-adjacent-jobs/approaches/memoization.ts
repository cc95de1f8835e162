function rob(nums: number[]): number {
  const cache = new Map<number, number>();

  // The best total for the first i houses.
  function best(i: number): number {
    if (i <= 0) return 0;
    if (!cache.has(i)) cache.set(i, Math.max(best(i - 1), best(i - 2) + nums[i - 1]));
    return cache.get(i)!;
  }

  return best(nums.length);
}
