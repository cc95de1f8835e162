function solveNQueens(n: number): string[][] {
  const boards: string[][] = [];
  const rows: string[] = [];
  const columns = new Set<number>();
  const rising = new Set<number>(); // diagonals, by row + column
  const falling = new Set<number>(); // diagonals, by row - column

  function place(row: number): void {
    if (row === n) {
      boards.push([...rows]);
      return;
    }
    for (let column = 0; column < n; column++) {
      if (columns.has(column) || rising.has(row + column) || falling.has(row - column)) continue;
      rows.push(".".repeat(column) + "Q" + ".".repeat(n - column - 1));
      columns.add(column);
      rising.add(row + column);
      falling.add(row - column);
      place(row + 1);
      rows.pop();
      columns.delete(column);
      rising.delete(row + column);
      falling.delete(row - column);
    }
  }

  place(0);
  return boards;
}
