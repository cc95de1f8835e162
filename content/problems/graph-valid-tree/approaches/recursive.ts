function validTree(n: number, edges: number[][]): boolean {
  if (edges.length !== n - 1) return false;
  const neighbors = Array.from({ length: n }, (): number[] => []);
  for (const [a, b] of edges) {
    neighbors[a].push(b);
    neighbors[b].push(a);
  }
  const reached = new Set<number>();

  function visit(node: number): void {
    reached.add(node);
    for (const neighbor of neighbors[node]) {
      if (!reached.has(neighbor)) visit(neighbor);
    }
  }

  visit(0);
  return reached.size === n;
}
