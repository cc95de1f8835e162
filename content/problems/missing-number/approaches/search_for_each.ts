function missingNumber(nums: number[]): number {
  for (let number = 0; number < nums.length; number++) {
    if (!nums.includes(number)) return number; // scans the array
  }
  return nums.length;
}
