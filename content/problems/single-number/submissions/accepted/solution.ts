function singleNumber(nums: number[]): number {
  let single = 0;
  for (const num of nums) single ^= num; // equal values cancel each other out
  return single;
}
