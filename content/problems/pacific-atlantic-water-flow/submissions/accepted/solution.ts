function pacificAtlantic(heights: number[][]): number[][] {
  const rows = heights.length;
  const columns = heights[0].length;

  // The cells from which water can flow to the coast along this row and this column.
  function uphillFrom(coastRow: number, coastColumn: number): boolean[][] {
    const reached = heights.map(() => new Array<boolean>(columns).fill(false));
    const waiting: [number, number][] = [];
    const reach = (row: number, column: number, lowest: number) => {
      const inside = row >= 0 && row < rows && column >= 0 && column < columns;
      if (inside && !reached[row][column] && heights[row][column] >= lowest) {
        reached[row][column] = true;
        waiting.push([row, column]);
      }
    };
    for (let row = 0; row < rows; row++) reach(row, coastColumn, 0);
    for (let column = 0; column < columns; column++) reach(coastRow, column, 0);
    // The loop also visits the cells that it adds.
    for (const [row, column] of waiting) {
      const height = heights[row][column];
      reach(row - 1, column, height);
      reach(row + 1, column, height);
      reach(row, column - 1, height);
      reach(row, column + 1, height);
    }
    return reached;
  }

  const pacific = uphillFrom(0, 0);
  const atlantic = uphillFrom(rows - 1, columns - 1);
  const both: number[][] = [];
  for (let row = 0; row < rows; row++) {
    for (let column = 0; column < columns; column++) {
      if (pacific[row][column] && atlantic[row][column]) both.push([row, column]);
    }
  }
  return both;
}
