function canCross(river: number[], shortJump: number, longJump: number): boolean {
  const memo = new Map<number, boolean>();

  // Whether you can get to the last position after landing on index i.
  function crosses(i: number): boolean {
    if (i >= river.length || river[i] === 0) return false;
    if (i === river.length - 1) return true;
    const stored = memo.get(i);
    if (stored !== undefined) return stored;
    const answer = crosses(i + shortJump) || crosses(i + longJump);
    memo.set(i, answer);
    return answer;
  }

  return crosses(0);
}
