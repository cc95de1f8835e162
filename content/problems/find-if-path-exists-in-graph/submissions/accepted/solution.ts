function validPath(n: number, edges: number[][], source: number, destination: number): boolean {
  const neighbors: number[][] = Array.from({ length: n }, () => []);
  for (const [a, b] of edges) {
    neighbors[a].push(b);
    neighbors[b].push(a);
  }
  const seen: boolean[] = new Array(n).fill(false);
  seen[source] = true;
  const stack = [source];
  while (stack.length > 0) {
    const node = stack.pop()!;
    for (const neighbor of neighbors[node]) {
      if (!seen[neighbor]) {
        seen[neighbor] = true;
        stack.push(neighbor);
      }
    }
  }
  return seen[destination];
}
