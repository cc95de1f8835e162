function longestSubarray(nums: number[], limit: number): number {
  // Each deque is an array and the index of its front.
  const highs: number[] = []; // largest first
  const lows: number[] = []; // smallest first
  let highFront = 0;
  let lowFront = 0;
  let longest = 1;
  let left = 0;
  for (let right = 0; right < nums.length; right++) {
    const value = nums[right];
    while (highs.length > highFront && highs[highs.length - 1] < value) highs.pop();
    while (lows.length > lowFront && lows[lows.length - 1] > value) lows.pop();
    highs.push(value);
    lows.push(value);
    while (highs[highFront] - lows[lowFront] > limit) {
      if (highs[highFront] === nums[left]) highFront++;
      if (lows[lowFront] === nums[left]) lowFront++;
      left++;
    }
    longest = Math.max(longest, right - left + 1);
  }
  return longest;
}
