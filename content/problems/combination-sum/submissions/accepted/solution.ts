function combinationSum2(candidates: number[], target: number): number[][] {
  const sorted = [...candidates].sort((a, b) => a - b);
  const combinations: number[][] = [];
  const chosen: number[] = [];

  // Backtracking: extends `chosen` with numbers from `start` on that add up to `left`.
  function extend(start: number, left: number): void {
    if (left === 0) combinations.push([...chosen]);
    for (let i = start; i < sorted.length && sorted[i] <= left; i++) {
      if (i > start && sorted[i] === sorted[i - 1]) continue; // skip duplicates at the same depth
      chosen.push(sorted[i]);
      extend(i + 1, left - sorted[i]);
      chosen.pop();
    }
  }

  extend(0, target);
  return combinations;
}
