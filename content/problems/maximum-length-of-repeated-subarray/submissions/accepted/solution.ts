function findLength(nums1: number[], nums2: number[]): number {
  // run[j]: the match that ends at nums2[j - 1]
  const run = new Array<number>(nums2.length + 1).fill(0);
  let longest = 0;
  for (const value of nums1) {
    for (let j = nums2.length; j > 0; j--) {
      run[j] = value === nums2[j - 1] ? run[j - 1] + 1 : 0;
      longest = Math.max(longest, run[j]);
    }
  }
  return longest;
}
