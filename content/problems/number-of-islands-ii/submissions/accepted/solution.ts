function numIslands2(m: number, n: number, positions: number[][]): number[] {
  const land = Array.from({ length: m }, () => new Array<boolean>(n).fill(false));
  const parent = Array.from({ length: m * n }, (_, cell) => cell);

  function find(cell: number): number {
    if (parent[cell] !== cell) parent[cell] = find(parent[cell]);
    return parent[cell];
  }

  function union(a: number, b: number): boolean {
    const rootA = find(a);
    const rootB = find(b);
    parent[rootA] = rootB;
    return rootA !== rootB;
  }

  const counts: number[] = [];
  let islands = 0;
  for (const [row, col] of positions) {
    if (!land[row][col]) {
      land[row][col] = true;
      islands++;
    }
    for (const [r, c] of [[row - 1, col], [row + 1, col], [row, col - 1], [row, col + 1]]) {
      if (land[r]?.[c] && union(row * n + col, r * n + c)) islands--;
    }
    counts.push(islands);
  }
  return counts;
}
