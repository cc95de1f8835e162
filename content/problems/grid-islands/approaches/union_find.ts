function numIslands(grid: string[][]): number {
  const rows = grid.length;
  const columns = grid[0].length;
  // A cell's index is row * columns + column.
  const parent = Array.from({ length: rows * columns }, (_, cell) => cell);
  const size = new Array<number>(rows * columns).fill(1);

  function root(cell: number): number {
    while (parent[cell] !== cell) {
      parent[cell] = parent[parent[cell]]; // path halving
      cell = parent[cell];
    }
    return cell;
  }

  // Returns whether the cells were in different groups.
  function join(cell: number, neighbor: number): boolean {
    let larger = root(cell);
    let smaller = root(neighbor);
    if (larger === smaller) return false;
    if (size[larger] < size[smaller]) [larger, smaller] = [smaller, larger];
    parent[smaller] = larger;
    size[larger] += size[smaller];
    return true;
  }

  let land = 0;
  let joins = 0;
  for (let row = 0; row < rows; row++) {
    for (let column = 0; column < columns; column++) {
      if (grid[row][column] !== "1") continue;
      land++;
      const cell = row * columns + column;
      if (column + 1 < columns && grid[row][column + 1] === "1" && join(cell, cell + 1)) joins++;
      if (row + 1 < rows && grid[row + 1][column] === "1" && join(cell, cell + columns)) joins++;
    }
  }
  return land - joins;
}
