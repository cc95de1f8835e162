function combinationSum(candidates: number[], target: number): number[][] {
  // A Set compares arrays by identity, so the key is the combination as text.
  const found = new Map<string, number[]>();

  function extend(sequence: number[], left: number): void {
    if (left === 0) {
      const combination = sequence.toSorted((a, b) => a - b);
      found.set(combination.join(), combination);
    } else if (left > 0) {
      for (const candidate of candidates) extend([...sequence, candidate], left - candidate);
    }
  }

  extend([], target);
  return [...found.values()];
}
