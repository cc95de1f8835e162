function hopCounts(n: number, links: number[][], source: number): number[] {
  const neighbors: number[][] = Array.from({ length: n }, () => []);
  for (const [a, b] of links) {
    neighbors[a].push(b);
    neighbors[b].push(a);
  }
  const hops: number[] = new Array(n).fill(-1);
  hops[source] = 0;
  const todo = [source];
  // shift() can take O(n), so move an index through the array instead.
  for (let front = 0; front < todo.length; front++) {
    const router = todo[front];
    for (const neighbor of neighbors[router]) {
      if (hops[neighbor] === -1) {
        hops[neighbor] = hops[router] + 1;
        todo.push(neighbor);
      }
    }
  }
  return hops;
}
