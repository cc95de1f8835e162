function fourSum(nums: number[], target: number): number[][] {
  nums.sort((a, b) => a - b);
  const result: number[][] = [];
  for (let a = 0; a < nums.length; a++) {
    if (a > 0 && nums[a] === nums[a - 1]) continue;
    for (let b = a + 1; b < nums.length; b++) {
      if (b > a + 1 && nums[b] === nums[b - 1]) continue;
      const needed = target - nums[a] - nums[b];
      let left = b + 1;
      let right = nums.length - 1;
      while (left < right) {
        const third = nums[left];
        const pairSum = third + nums[right];
        if (pairSum < needed) {
          left++;
        } else if (pairSum > needed) {
          right--;
        } else {
          result.push([nums[a], nums[b], third, nums[right]]);
          while (left < right && nums[left] === third) left++;
        }
      }
    }
  }
  return result;
}
