function heaviestSet(edges: number[][], weights: number[]): number {
  const neighbors: number[][] = weights.map(() => []);
  for (const [a, b] of edges) {
    neighbors[a].push(b);
    neighbors[b].push(a);
  }
  const parent = weights.map(() => 0);
  const order = [0]; // breadth-first: parents before children
  for (const node of order) {
    for (const next of neighbors[node]) {
      if (next === parent[node]) continue;
      parent[next] = node;
      order.push(next);
    }
  }
  // The best total of each subtree if its root is chosen, and if it isn't.
  const withRoot = [...weights];
  const withoutRoot = weights.map(() => 0);
  for (const node of order.slice(1).reverse()) {
    withRoot[parent[node]] += withoutRoot[node];
    withoutRoot[parent[node]] += Math.max(withRoot[node], withoutRoot[node]);
  }
  return Math.max(withRoot[0], withoutRoot[0]);
}
