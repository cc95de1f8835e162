function threeSum(nums: number[]): number[][] {
  // Keyed by text, because a Set compares arrays by identity.
  const triples = new Map<string, number[]>();
  for (let i = 0; i < nums.length; i++) {
    for (let j = i + 1; j < nums.length; j++) {
      for (let k = j + 1; k < nums.length; k++) {
        if (nums[i] + nums[j] + nums[k] === 0) {
          const triple = [nums[i], nums[j], nums[k]].sort((a, b) => a - b);
          triples.set(triple.join(), triple);
        }
      }
    }
  }
  return [...triples.values()];
}
