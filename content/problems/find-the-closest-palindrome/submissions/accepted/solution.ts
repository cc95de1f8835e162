function nearestPalindromic(n: string): string {
  const value = BigInt(n); // can exceed 2^53
  const firstHalf = n.slice(0, Math.ceil(n.length / 2));
  const half = Number(firstHalf);
  const power = 10n ** BigInt(n.length - 1);
  const candidates = [power - 1n];
  for (const start of [half - 1, half, half + 1]) {
    const left = String(start);
    if (left.length === firstHalf.length) {
      const right = [...left.slice(0, n.length - left.length)].reverse().join("");
      candidates.push(BigInt(left + right));
    }
  }
  candidates.push(power * 10n + 1n);
  const distance = (each: bigint) => (each > value ? each - value : value - each);
  // The candidates are in ascending order, so the smaller one wins a tie.
  return candidates
    .filter((each) => each !== value)
    .reduce((best, each) => (distance(each) < distance(best) ? each : best))
    .toString();
}
