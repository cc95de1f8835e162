// Tries every subsequence.
function lengthOfLIS(nums: number[]): number {
  function longest(i: number, last: number): number {
    if (i === nums.length) return 0;
    const without = longest(i + 1, last);
    if (nums[i] <= last) return without;
    return Math.max(without, 1 + longest(i + 1, nums[i]));
  }

  return longest(0, -Infinity);
}
