// Kruskal's algorithm: takes each edge that connects two components, cheapest first.
function minimumCost(n: number, connections: number[][]): number {
  const parent = Array.from({ length: n + 1 }, (_, city) => city);

  // Finds the representative of a component, with path halving.
  function root(city: number): number {
    while (parent[city] !== city) {
      parent[city] = parent[parent[city]];
      city = parent[city];
    }
    return city;
  }

  const sorted = [...connections].sort((a, b) => a[2] - b[2]);
  let missing = n - 1;
  let total = 0;
  for (const [from, to, cost] of sorted) {
    const a = root(from);
    const b = root(to);
    if (a !== b) {
      parent[a] = b;
      total += cost;
      missing--;
    }
  }
  return missing === 0 ? total : -1;
}
