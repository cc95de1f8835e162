function canIWin(maxChoosableInteger: number, desiredTotal: number): boolean {
  if ((maxChoosableInteger * (maxChoosableInteger + 1)) / 2 < desiredTotal) {
    return false; // all numbers together are too small
  }
  const known = new Map<number, boolean>(); // results by bitmask, which also determines `missing`

  // Whether the next player can force a win. Bit k - 1 of `picked` is set if k is taken.
  function wins(picked: number, missing: number): boolean {
    const result = known.get(picked);
    if (result !== undefined) return result;
    let canWin = false;
    for (let pick = 1; pick <= maxChoosableInteger && !canWin; pick++) {
      const bit = 1 << (pick - 1);
      if ((picked & bit) === 0) canWin = pick >= missing || !wins(picked | bit, missing - pick);
    }
    known.set(picked, canWin);
    return canWin;
  }

  return wins(0, desiredTotal);
}
