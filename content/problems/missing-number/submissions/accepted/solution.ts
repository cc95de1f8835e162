function missingNumber(nums: number[]): number {
  let missing = nums.length; // the indices cover 0 to n - 1
  for (let i = 0; i < nums.length; i++) missing ^= i ^ nums[i];
  return missing;
}
