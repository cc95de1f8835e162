function findMin(nums: number[]): number {
  const last = nums[nums.length - 1];
  let low = 0;
  let high = nums.length;
  while (low < high) {
    const mid = (low + high) >>> 1;
    if (nums[mid] > last) {
      low = mid + 1;
    } else {
      high = mid; // may be the minimum
    }
  }
  return nums[low];
}
