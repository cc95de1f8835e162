function findRedundantConnection(edges: number[][]): number[] {
  // Union-find for nodes 1 to n, with union by size and path halving.
  const parent = Array.from({ length: edges.length + 1 }, (_, node) => node);
  const size = parent.map(() => 1);

  function root(node: number): number {
    while (parent[node] !== node) {
      parent[node] = parent[parent[node]]; // halves the way for the next walk
      node = parent[node];
    }
    return node;
  }

  for (const [a, b] of edges) {
    let larger = root(a);
    let smaller = root(b);
    if (larger === smaller) return [a, b];
    if (size[larger] < size[smaller]) [larger, smaller] = [smaller, larger];
    parent[smaller] = larger;
    size[larger] += size[smaller];
  }
  return [];
}
