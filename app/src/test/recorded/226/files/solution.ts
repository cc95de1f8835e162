function twoSum(nums: number[], target: number): number[] {
  const indexOf = new Map<number, number>();
  for (let i = 0; i < nums.length; i++) {
    const partner = indexOf.get(target - nums[i]);
    if (partner !== undefined) return [partner, i];
    // After the lookup, so that an element can't pair with itself.
    indexOf.set(nums[i], i);
  }
  return [];
}
