function countComponents(n: number, edges: number[][]): number {
  const parent = Array.from({ length: n }, (_, node) => node);
  const size = new Array<number>(n).fill(1);

  function root(node: number): number {
    while (parent[node] !== node) {
      parent[node] = parent[parent[node]]; // path halving
      node = parent[node];
    }
    return node;
  }

  let components = n;
  for (const [a, b] of edges) {
    let larger = root(a);
    let smaller = root(b);
    if (larger === smaller) continue;
    if (size[larger] < size[smaller]) [larger, smaller] = [smaller, larger];
    parent[smaller] = larger;
    size[larger] += size[smaller];
    components--;
  }
  return components;
}
