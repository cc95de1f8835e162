function findMin(nums: number[]): number {
  // Math.min(...nums) would overflow the call stack on a long array.
  return nums.reduce((smallest, num) => Math.min(smallest, num));
}
