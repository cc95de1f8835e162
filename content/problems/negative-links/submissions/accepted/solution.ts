function negativeLinks(nodes: number, links: number[][], source: number): number[][] {
  const cost = new Array<number>(nodes).fill(Infinity);
  cost[source] = 0;
  for (let pass = 0; pass < nodes; pass++) {
    if (!lowersAny(cost, links)) {
      return [...cost.entries()].filter(([, total]) => total !== Infinity);
    }
  }
  return []; // a path without cycles can't have that many links
}

function lowersAny(cost: number[], links: number[][]): boolean {
  let lowered = false;
  for (const [from, to, price] of links) {
    if (cost[from] + price < cost[to]) {
      cost[to] = cost[from] + price;
      lowered = true;
    }
  }
  return lowered;
}
