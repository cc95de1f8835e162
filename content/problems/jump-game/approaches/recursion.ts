function canJump(nums: number[]): boolean {
  const last = nums.length - 1;

  // Whether you can get from index i to the last index.
  function reachesEnd(i: number): boolean {
    if (i === last) return true;
    for (let j = i + 1; j <= Math.min(i + nums[i], last); j++) {
      if (reachesEnd(j)) return true;
    }
    return false;
  }

  return reachesEnd(0);
}
