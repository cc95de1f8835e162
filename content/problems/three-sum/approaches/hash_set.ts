function threeSum(nums: number[]): number[][] {
  // Keyed by text, because a Set compares arrays by identity.
  const triples = new Map<string, number[]>();
  for (const [i, first] of nums.entries()) {
    const between = new Set<number>(); // the numbers between the two of the pair
    for (const second of nums.slice(i + 1)) {
      const missing = 0 - first - second; // starts at 0, because negating 0 gives -0
      if (between.has(missing)) {
        const triple = [first, second, missing].sort((a, b) => a - b);
        triples.set(triple.join(), triple);
      }
      between.add(second);
    }
  }
  return [...triples.values()];
}
