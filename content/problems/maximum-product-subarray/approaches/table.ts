function maxProduct(nums: number[]): number {
  // endingAt[i]: the smallest and the largest product of a subarray that ends at index i
  const endingAt = [[nums[0], nums[0]]];
  for (let i = 1; i < nums.length; i++) {
    const [smallest, largest] = endingAt[i - 1];
    const candidates = [nums[i], smallest * nums[i], largest * nums[i]];
    endingAt.push([Math.min(...candidates), Math.max(...candidates)]);
  }

  let best = nums[0];
  for (const [, largest] of endingAt) best = Math.max(best, largest);
  return best;
}
