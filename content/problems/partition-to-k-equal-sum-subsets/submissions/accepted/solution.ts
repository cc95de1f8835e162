function canPartitionKSubsets(nums: number[], k: number): boolean {
  const total = nums.reduce((sum, num) => sum + num, 0);
  if (total % k !== 0) return false;
  const target = total / k;
  const subsets = 1 << nums.length;
  const reachable = new Array<boolean>(subsets).fill(false);
  const filled = new Array<number>(subsets).fill(0); // the sum of the unfinished group
  reachable[0] = true;
  for (let used = 0; used < subsets; used++) {
    if (!reachable[used]) continue;
    for (let i = 0; i < nums.length; i++) {
      const next = used | (1 << i);
      if (!reachable[next] && filled[used] + nums[i] <= target) {
        reachable[next] = true;
        filled[next] = (filled[used] + nums[i]) % target;
      }
    }
  }
  return reachable[subsets - 1];
}
