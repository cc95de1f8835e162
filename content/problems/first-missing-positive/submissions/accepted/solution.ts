function firstMissingPositive(nums: number[]): number {
  const n = nums.length;
  for (let i = 0; i < n; i++) {
    while (nums[i] >= 1 && nums[i] <= n && nums[nums[i] - 1] !== nums[i]) {
      const value = nums[i];
      nums[i] = nums[value - 1];
      nums[value - 1] = value;
    }
  }
  for (let value = 1; value <= n; value++) {
    if (nums[value - 1] !== value) return value;
  }
  return n + 1;
}
