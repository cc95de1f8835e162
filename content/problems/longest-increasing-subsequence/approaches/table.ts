function lengthOfLIS(nums: number[]): number {
  // length[i]: the longest increasing subsequence that ends at index i
  const length = new Array<number>(nums.length).fill(0);
  for (let i = 0; i < nums.length; i++) {
    let before = 0;
    for (let j = 0; j < i; j++) {
      if (nums[j] < nums[i]) before = Math.max(before, length[j]);
    }
    length[i] = 1 + before;
  }
  return length.reduce((a, b) => Math.max(a, b));
}
