function allPairsLatency(regions: number, links: number[][], queries: number[][]): number[] {
  const latency = Array.from({ length: regions }, () => new Float64Array(regions).fill(Infinity));
  for (let region = 0; region < regions; region++) latency[region][region] = 0;
  for (const [from, to, time] of links) {
    latency[from][to] = Math.min(latency[from][to], time);
  }
  // Floyd-Warshall: after each round, paths may pass through all regions up to `via`.
  for (let via = 0; via < regions; via++) {
    for (let from = 0; from < regions; from++) {
      for (let to = 0; to < regions; to++) {
        const through = latency[from][via] + latency[via][to];
        if (through < latency[from][to]) latency[from][to] = through;
      }
    }
  }
  return queries.map(([from, to]) => (latency[from][to] === Infinity ? -1 : latency[from][to]));
}
