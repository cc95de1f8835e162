function countNetworks(n: number, cables: number[][]): number[] {
  const parent = Array.from({ length: n }, (_, x) => x);
  const size: number[] = new Array(n).fill(1);

  function find(x: number): number {
    while (parent[x] !== x) {
      parent[x] = parent[parent[x]];
      x = parent[x];
    }
    return x;
  }

  let networks = n;
  const counts: number[] = [];
  for (const [first, second] of cables) {
    let a = find(first);
    let b = find(second);
    if (a !== b) {
      if (size[a] < size[b]) [a, b] = [b, a];
      parent[b] = a;
      size[a] += size[b];
      networks--;
    }
    counts.push(networks);
  }
  return counts;
}
