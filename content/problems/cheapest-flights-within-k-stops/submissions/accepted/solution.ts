function findCheapestPrice(
  n: number,
  flights: number[][],
  src: number,
  dst: number,
  k: number,
): number {
  let cheapest = new Array<number>(n).fill(Infinity);
  cheapest[src] = 0;
  for (let round = 0; round <= k; round++) {
    const next = [...cheapest]; // so that each round adds only one flight
    for (const [from, to, price] of flights) {
      next[to] = Math.min(next[to], cheapest[from] + price);
    }
    cheapest = next;
  }
  return cheapest[dst] === Infinity ? -1 : cheapest[dst];
}
