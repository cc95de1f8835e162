// Checks that the graph is connected, and that it isn't after removing any single edge.
function validTree(n: number, edges: number[][]): boolean {
  function isConnected(removed: number | null): boolean {
    const neighbors = Array.from({ length: n }, (): number[] => []);
    for (const [i, [a, b]] of edges.entries()) {
      if (i !== removed) {
        neighbors[a].push(b);
        neighbors[b].push(a);
      }
    }
    const reached = new Set<number>();
    const stack = [0];
    while (stack.length > 0) {
      const node = stack.pop()!;
      if (!reached.has(node)) {
        reached.add(node);
        for (const neighbor of neighbors[node]) stack.push(neighbor);
      }
    }
    return reached.size === n;
  }

  return isConnected(null) && !edges.some((_, i) => isConnected(i));
}
