function treeDiameter(edges: number[][]): number {
  const n = edges.length + 1;
  const neighbors: number[][] = Array.from({ length: n }, () => []);
  for (const [a, b] of edges) {
    neighbors[a].push(b);
    neighbors[b].push(a);
  }
  const parent = new Array<number>(n).fill(0);
  const order = [0]; // breadth-first: parents before children
  for (const node of order) {
    for (const next of neighbors[node]) {
      if (next === parent[node]) continue;
      parent[next] = node;
      order.push(next);
    }
  }
  const depth = new Array<number>(n).fill(0); // the longest path down from each node
  let longest = 0;
  for (const node of order.slice(1).reverse()) {
    const above = parent[node];
    longest = Math.max(longest, depth[above] + depth[node] + 1);
    depth[above] = Math.max(depth[above], depth[node] + 1);
  }
  return longest;
}
