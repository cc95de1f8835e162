function longestOnes(nums: number[], k: number): number {
  let longest = 0;
  let zeros = 0;
  let left = 0;
  for (let right = 0; right < nums.length; right++) {
    if (nums[right] === 0) zeros++;
    while (zeros > k) {
      if (nums[left] === 0) zeros--;
      left++;
    }
    longest = Math.max(longest, right - left + 1);
  }
  return longest;
}
