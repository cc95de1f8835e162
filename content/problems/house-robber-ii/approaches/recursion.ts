function rob(nums: number[]): number {
  // The best total for the houses from `i` to `end - 1`, if they stood in a line.
  function best(i: number, end: number): number {
    if (i >= end) return 0;
    return Math.max(best(i + 1, end), nums[i] + best(i + 2, end));
  }

  const n = nums.length;
  return n === 1 ? nums[0] : Math.max(best(0, n - 1), best(1, n));
}
