function removeDuplicates(nums: number[]): number {
  let write = 0;
  for (const num of nums) {
    if (write === 0 || num !== nums[write - 1]) nums[write++] = num;
  }
  return write;
}
