function lengthOfLIS(nums: number[]): number {
  const cache = new Map<number, number>();

  // The length of the longest increasing subsequence that ends at index i.
  function length(i: number): number {
    if (cache.has(i)) return cache.get(i)!;
    let before = 0;
    for (let j = 0; j < i; j++) {
      if (nums[j] < nums[i]) before = Math.max(before, length(j));
    }
    cache.set(i, 1 + before);
    return 1 + before;
  }

  let longest = 0;
  for (let i = 0; i < nums.length; i++) longest = Math.max(longest, length(i));
  return longest;
}
