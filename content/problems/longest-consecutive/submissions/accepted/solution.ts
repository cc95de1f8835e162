function longestConsecutive(nums: number[]): number {
  const received = new Set(nums);
  let longest = 0;
  for (const num of received) {
    if (!received.has(num - 1)) {
      let length = 1;
      while (received.has(num + length)) length++;
      longest = Math.max(longest, length);
    }
  }
  return longest;
}
