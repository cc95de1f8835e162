function maxSubArray(nums: number[]): number {
  // The largest sum of a subarray within the indices from `start` to `end - 1`.
  function best(start: number, end: number): number {
    if (end - start === 1) return nums[start];
    const mid = (start + end) >>> 1;

    let toTheLeft = nums[mid - 1];
    let total = 0;
    for (let i = mid - 1; i >= start; i--) {
      total += nums[i];
      toTheLeft = Math.max(toTheLeft, total);
    }

    let toTheRight = nums[mid];
    total = 0;
    for (let i = mid; i < end; i++) {
      total += nums[i];
      toTheRight = Math.max(toTheRight, total);
    }

    return Math.max(best(start, mid), best(mid, end), toTheLeft + toTheRight);
  }

  return best(0, nums.length);
}
