// Kruskal's algorithm: takes each edge that connects two components, cheapest first.
function spanningWeight(nodes: number, edges: number[][]): number {
  const parent = Array.from({ length: nodes }, (_, node) => node);

  // Finds the representative of a component, with path halving.
  function root(node: number): number {
    while (parent[node] !== node) {
      parent[node] = parent[parent[node]];
      node = parent[node];
    }
    return node;
  }

  let missing = nodes - 1;
  let total = 0;
  for (const [from, to, weight] of [...edges].sort((a, b) => a[2] - b[2])) {
    const a = root(from);
    const b = root(to);
    if (a !== b) {
      parent[a] = b;
      total += weight;
      missing--;
    }
  }
  return missing === 0 ? total : -1;
}
