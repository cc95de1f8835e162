function findMinHeightTrees(n: number, edges: number[][]): number[] {
  const neighbors: number[][] = Array.from({ length: n }, () => []);
  for (const [a, b] of edges) {
    neighbors[a].push(b);
    neighbors[b].push(a);
  }
  const degree = neighbors.map((list) => list.length);
  let leaves = [...degree.keys()].filter((node) => degree[node] <= 1);
  let remaining = n;
  while (remaining > 2) {
    remaining -= leaves.length;
    const next: number[] = [];
    for (const leaf of leaves) {
      for (const neighbor of neighbors[leaf]) {
        if (--degree[neighbor] === 1) next.push(neighbor);
      }
    }
    leaves = next;
  }
  return leaves;
}
