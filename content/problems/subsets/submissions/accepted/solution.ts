function subsets(nums: number[]): number[][] {
  const all: number[][] = [];
  const chosen: number[] = [];

  // Backtracking: adds `chosen` and all its extensions by numbers from `start` on.
  function extend(start: number): void {
    all.push([...chosen]); // copy it, because chosen keeps changing
    for (let i = start; i < nums.length; i++) {
      chosen.push(nums[i]);
      extend(i + 1);
      chosen.pop();
    }
  }

  extend(0);
  return all;
}
