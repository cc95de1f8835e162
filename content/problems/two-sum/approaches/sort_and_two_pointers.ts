function twoSum(nums: number[], target: number): number[] {
  const indices = [...nums.keys()].sort((i, j) => nums[i] - nums[j]);
  let left = 0;
  let right = nums.length - 1;
  while (left < right) {
    const i = indices[left];
    const j = indices[right];
    const total = nums[i] + nums[j];
    if (total < target) {
      left++;
    } else if (total > target) {
      right--;
    } else {
      return [Math.min(i, j), Math.max(i, j)];
    }
  }
  return [];
}
