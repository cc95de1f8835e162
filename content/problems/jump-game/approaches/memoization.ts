function canJump(nums: number[]): boolean {
  const last = nums.length - 1;
  const cache = new Map<number, boolean>();

  // Whether you can get from index i to the last index.
  function reachesEnd(i: number): boolean {
    if (i === last) return true;
    if (cache.has(i)) return cache.get(i)!;
    let reaches = false;
    for (let j = i + 1; j <= Math.min(i + nums[i], last); j++) {
      if (reachesEnd(j)) {
        reaches = true;
        break;
      }
    }
    cache.set(i, reaches);
    return reaches;
  }

  return reachesEnd(0);
}
