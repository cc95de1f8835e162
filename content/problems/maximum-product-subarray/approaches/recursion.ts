function maxProduct(nums: number[]): number {
  // The smallest and the largest product of a subarray that ends at index i.
  function endingAt(i: number): [number, number] {
    if (i === 0) return [nums[0], nums[0]];
    const [smallest, largest] = endingAt(i - 1);
    const candidates = [nums[i], smallest * nums[i], largest * nums[i]];
    return [Math.min(...candidates), Math.max(...candidates)];
  }

  let best = nums[0];
  for (let i = 0; i < nums.length; i++) {
    const [, largest] = endingAt(i);
    best = Math.max(best, largest);
  }
  return best;
}
