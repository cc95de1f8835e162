function longestConsecutive(nums: number[]): number {
  let longest = 0;
  let length = 0;
  let previous: number | null = null;
  for (const num of nums.toSorted((a, b) => a - b)) {
    if (num === previous) continue;
    length = num - 1 === previous ? length + 1 : 1;
    longest = Math.max(longest, length);
    previous = num;
  }
  return longest;
}
