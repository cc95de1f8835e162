function subsetsWithDup(nums: number[]): number[][] {
  const sorted = [...nums].sort((a, b) => a - b);
  const subsets: number[][] = [];
  const chosen: number[] = [];

  // Backtracking: adds `chosen` and all its extensions by numbers from `start` on.
  function extend(start: number): void {
    subsets.push([...chosen]);
    for (let i = start; i < sorted.length; i++) {
      if (i > start && sorted[i] === sorted[i - 1]) continue; // skip duplicates at the same level
      chosen.push(sorted[i]);
      extend(i + 1);
      chosen.pop();
    }
  }

  extend(0);
  return subsets;
}
