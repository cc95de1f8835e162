function countTotals(stamps: number[]): number {
  const sum = stamps.reduce((a, b) => a + b, 0);
  const reachable = new Array<boolean>(sum + 1).fill(false);
  reachable[0] = true;
  for (const stamp of stamps) {
    for (let total = sum; total >= stamp; total--) { // downward: each stamp once
      reachable[total] = reachable[total] || reachable[total - stamp];
    }
  }
  return reachable.filter(Boolean).length - 1; // 0 doesn't count
}
