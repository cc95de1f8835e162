function searchRange(nums: number[], target: number): number[] {
  const first = start(nums, target);
  const last = start(nums, target + 1) - 1;
  return first <= last ? [first, last] : [-1, -1];
}

// Binary search: the first index whose value is at least x, or the length if there is none.
function start(nums: number[], x: number): number {
  let low = 0;
  let high = nums.length;
  while (low < high) {
    const mid = Math.floor((low + high) / 2);
    if (nums[mid] < x) {
      low = mid + 1;
    } else {
      high = mid;
    }
  }
  return low;
}
