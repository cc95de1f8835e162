const STEPS = [[-1, 0], [1, 0], [0, -1], [0, 1]];

function minutesToSpread(grid: string[]): number {
  const cells = grid.map((row) => [...row]);
  let last: number[][] = []; // hosts that went down in the last minute
  let healthy = 0;
  for (let row = 0; row < cells.length; row++) {
    for (let column = 0; column < cells[row].length; column++) {
      if (cells[row][column] === "X") last.push([row, column]);
      else if (cells[row][column] === "H") healthy++;
    }
  }
  let minutes = 0;
  while (healthy > 0 && last.length > 0) {
    last = takeDownNeighbors(cells, last);
    healthy -= last.length;
    minutes++;
  }
  return healthy === 0 ? minutes : -1;
}

function takeDownNeighbors(cells: string[][], last: number[][]): number[][] {
  const next: number[][] = [];
  for (const [row, column] of last) {
    for (const [dr, dc] of STEPS) {
      const r = row + dr;
      const c = column + dc;
      if (cells[r]?.[c] === "H") {
        cells[r][c] = "X"; // mark it now, so that it's added only once
        next.push([r, c]);
      }
    }
  }
  return next;
}
