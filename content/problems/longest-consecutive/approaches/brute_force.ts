function longestConsecutive(nums: number[]): number {
  let longest = 0;
  for (const num of nums) {
    let length = 0;
    while (nums.includes(num + length)) length++; // scans the array
    longest = Math.max(longest, length);
  }
  return longest;
}
