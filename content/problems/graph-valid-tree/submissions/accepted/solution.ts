function validTree(n: number, edges: number[][]): boolean {
  if (edges.length !== n - 1) return false;
  const parent = Array.from({ length: n }, (_, node) => node);
  for (const edge of edges) {
    const a = root(parent, edge[0]);
    const b = root(parent, edge[1]);
    if (a === b) return false;
    parent[a] = b;
  }
  return true;
}

function root(parent: number[], node: number): number {
  while (parent[node] !== node) {
    parent[node] = parent[parent[node]]; // shortens the path for later lookups
    node = parent[node];
  }
  return node;
}
