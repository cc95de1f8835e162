function combinationSum(candidates: number[], target: number): number[][] {
  const combinations: number[][] = [];
  const chosen: number[] = [];

  // Backtracking: extends `chosen` by candidates from `start` on that add up to `left`.
  function extend(start: number, left: number): void {
    if (left === 0) combinations.push([...chosen]);
    for (let i = start; i < candidates.length; i++) {
      if (candidates[i] <= left) {
        chosen.push(candidates[i]);
        extend(i, left - candidates[i]); // i, because it can be used again
        chosen.pop();
      }
    }
  }

  extend(0, target);
  return combinations;
}
