function minFare(fares: number[], passPrice: number, passDays: number): number {
  const n = fares.length;
  const best = new Array<number>(n + 1).fill(0); // best[i]: the minimum cost from day i onward
  for (let i = n - 1; i >= 0; i--) {
    const withTicket = fares[i] + best[i + 1];
    const withPass = passPrice + best[Math.min(i + passDays, n)];
    best[i] = Math.min(withTicket, withPass);
  }
  return best[0];
}
