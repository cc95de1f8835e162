function pacificAtlantic(heights: number[][]): number[][] {
  const rows = heights.length;
  const columns = heights[0].length;

  function climb(row: number, column: number, height: number, reached: boolean[][]): void {
    const inside = row >= 0 && row < rows && column >= 0 && column < columns;
    if (!inside || heights[row][column] < height || reached[row][column]) return;
    reached[row][column] = true;
    climb(row - 1, column, heights[row][column], reached);
    climb(row + 1, column, heights[row][column], reached);
    climb(row, column - 1, heights[row][column], reached);
    climb(row, column + 1, heights[row][column], reached);
  }

  const pacific = heights.map(() => new Array<boolean>(columns).fill(false));
  const atlantic = heights.map(() => new Array<boolean>(columns).fill(false));
  for (let row = 0; row < rows; row++) {
    climb(row, 0, 0, pacific);
    climb(row, columns - 1, 0, atlantic);
  }
  for (let column = 0; column < columns; column++) {
    climb(0, column, 0, pacific);
    climb(rows - 1, column, 0, atlantic);
  }

  const both: number[][] = [];
  for (let row = 0; row < rows; row++) {
    for (let column = 0; column < columns; column++) {
      if (pacific[row][column] && atlantic[row][column]) both.push([row, column]);
    }
  }
  return both;
}
