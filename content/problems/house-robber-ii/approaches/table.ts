function rob(nums: number[]): number {
  const n = nums.length;
  return n === 1 ? nums[0] : Math.max(line(nums, 0, n - 1), line(nums, 1, n));
}

function line(nums: number[], start: number, end: number): number {
  // best[i]: the best total for the houses from i to end - 1
  const best = new Array<number>(end + 2).fill(0);
  for (let i = end - 1; i >= start; i--) {
    best[i] = Math.max(best[i + 1], nums[i] + best[i + 2]);
  }
  return best[start];
}
