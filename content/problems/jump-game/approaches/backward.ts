function canJump(nums: number[]): boolean {
  let goal = nums.length - 1; // the nearest index that leads to the end
  for (let i = nums.length - 2; i >= 0; i--) {
    if (i + nums[i] >= goal) goal = i;
  }
  return goal === 0;
}
