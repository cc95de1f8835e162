function rob(nums: number[]): number {
  const n = nums.length;
  return n === 1 ? nums[0] : Math.max(line(nums, 0, n - 1), line(nums, 1, n));
}

// The best total for the houses from `start` to `end - 1`, if they stood in a line.
function line(nums: number[], start: number, end: number): number {
  let previous = 0; // best total without the last house
  let best = 0; // best total so far
  for (let i = start; i < end; i++) {
    const robbed = previous + nums[i];
    previous = best;
    best = Math.max(best, robbed);
  }
  return best;
}
