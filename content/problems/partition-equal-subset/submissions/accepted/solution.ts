function canPartition(nums: number[]): boolean {
  const total = nums.reduce((sum, num) => sum + num, 0);
  if (total % 2 !== 0) return false;
  const reachable = new Uint8Array(total / 2 + 1);
  reachable[0] = 1;
  for (const num of nums) {
    // Go down, so that each number is used at most once.
    for (let sum = total / 2; sum >= num; sum--) reachable[sum] |= reachable[sum - num];
  }
  return reachable[total / 2] === 1;
}
