function maxSubArray(nums: number[]): number {
  const ending = [nums[0]]; // the largest sum of a subarray that ends at each index
  for (let i = 1; i < nums.length; i++) {
    ending.push(Math.max(nums[i], ending[i - 1] + nums[i]));
  }
  return ending.reduce((a, b) => Math.max(a, b));
}
