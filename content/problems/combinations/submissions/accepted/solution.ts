function combine(n: number, k: number): number[][] {
  const combinations: number[][] = [];
  const chosen: number[] = [];

  function choose(limit: number, needed: number): void {
    if (needed === 0) {
      combinations.push([...chosen].reverse());
      return;
    }
    // A smaller value wouldn't leave enough numbers below it.
    for (let value = needed; value <= limit; value++) {
      chosen.push(value);
      choose(value - 1, needed - 1);
      chosen.pop();
    }
  }

  choose(n, k);
  return combinations;
}
