function sortedSquares(nums: number[]): number[] {
  const squares = new Array<number>(nums.length);
  let left = 0;
  let right = nums.length - 1;
  for (let index = nums.length - 1; index >= 0; index--) {
    const largest = Math.abs(nums[left]) > Math.abs(nums[right]) ? nums[left++] : nums[right--];
    squares[index] = largest * largest;
  }
  return squares;
}
