function canJump(nums: number[]): boolean {
  const last = nums.length - 1;
  // Whether you can get from each index to the last one.
  const reachesEnd = new Array<boolean>(nums.length).fill(false);
  reachesEnd[last] = true;
  for (let i = last - 1; i >= 0; i--) {
    for (let j = i + 1; j <= Math.min(i + nums[i], last); j++) {
      if (reachesEnd[j]) {
        reachesEnd[i] = true;
        break;
      }
    }
  }
  return reachesEnd[0];
}
