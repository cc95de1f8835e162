function shortestTour(dist: number[][]): number {
  const n = dist.length;
  const sets = 1 << n;
  // Held-Karp: shortest[set][last] is the shortest path from city 0 through the set to last.
  const shortest = Array.from({ length: sets }, () => new Array<number>(n).fill(Infinity));
  shortest[1][0] = 0;
  for (let set = 1; set < sets; set++) {
    for (let last = 0; last < n; last++) {
      if (shortest[set][last] === Infinity) continue;
      for (let next = 0; next < n; next++) {
        if ((set & (1 << next)) !== 0) continue;
        const longer = shortest[set | (1 << next)];
        longer[next] = Math.min(longer[next], shortest[set][last] + dist[last][next]);
      }
    }
  }
  return Math.min(...shortest[sets - 1].map((length, last) => length + dist[last][0]));
}
