function missingNumber(nums: number[]): number {
  const seen = new Array<boolean>(nums.length + 1).fill(false);
  for (const number of nums) seen[number] = true;
  return seen.indexOf(false);
}
