function pacificAtlantic(heights: number[][]): number[][] {
  const rows = heights.length;
  const columns = heights[0].length;

  function flow(row: number, column: number, wet: boolean[][]): void {
    wet[row][column] = true;
    const neighbors = [[row - 1, column], [row + 1, column], [row, column - 1], [row, column + 1]];
    for (const [r, c] of neighbors) {
      const inside = r >= 0 && r < rows && c >= 0 && c < columns;
      if (inside && !wet[r][c] && heights[r][c] <= heights[row][column]) flow(r, c, wet);
    }
  }

  function reachesBoth(row: number, column: number): boolean {
    const wet = heights.map(() => new Array<boolean>(columns).fill(false));
    flow(row, column, wet);
    const pacific = wet[0].includes(true) || wet.some((cells) => cells[0]);
    const atlantic = wet[rows - 1].includes(true) || wet.some((cells) => cells[columns - 1]);
    return pacific && atlantic;
  }

  const both: number[][] = [];
  for (let row = 0; row < rows; row++) {
    for (let column = 0; column < columns; column++) {
      if (reachesBoth(row, column)) both.push([row, column]);
    }
  }
  return both;
}
