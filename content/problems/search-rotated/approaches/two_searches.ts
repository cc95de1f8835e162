function search(nums: number[], target: number): number {
  const n = nums.length;
  const last = nums[n - 1];
  const boundary = firstIndex(0, n, (i) => nums[i] <= last); // the index of the minimum

  const [start, end] = target > last ? [0, boundary] : [boundary, n];
  const at = firstIndex(start, end, (i) => nums[i] >= target);
  return at < end && nums[at] === target ? at : -1;
}

// Binary search for the first index in [low, high) that passes the test, or high if none does.
function firstIndex(low: number, high: number, passes: (i: number) => boolean): number {
  while (low < high) {
    const mid = (low + high) >>> 1;
    if (passes(mid)) {
      high = mid;
    } else {
      low = mid + 1;
    }
  }
  return low;
}
