function maxProduct(nums: number[]): number {
  let largest = nums[0]; // of all subarrays that end at i
  let smallest = nums[0];
  let best = nums[0];
  for (let i = 1; i < nums.length; i++) {
    const one = largest * nums[i];
    const other = smallest * nums[i];
    largest = Math.max(nums[i], one, other);
    smallest = Math.min(nums[i], one, other);
    best = Math.max(best, largest);
  }
  return best;
}
