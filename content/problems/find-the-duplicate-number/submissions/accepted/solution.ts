function findDuplicate(nums: number[]): number {
  let slow = 0;
  let fast = 0;
  do {
    slow = nums[slow];
    fast = nums[nums[fast]];
  } while (slow !== fast);
  let start = 0;
  while (start !== slow) {
    start = nums[start];
    slow = nums[slow];
  }
  return start;
}
