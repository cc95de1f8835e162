const FRESH = 1;
const ROTTEN = 2;
const STEPS = [[-1, 0], [1, 0], [0, -1], [0, 1]];

function orangesRotting(grid: number[][]): number {
  let last: number[][] = []; // oranges that rotted in the last minute
  let fresh = 0;
  for (let row = 0; row < grid.length; row++) {
    for (let column = 0; column < grid[row].length; column++) {
      if (grid[row][column] === ROTTEN) last.push([row, column]);
      else if (grid[row][column] === FRESH) fresh++;
    }
  }
  let minutes = 0;
  while (fresh > 0 && last.length > 0) {
    last = rotNeighbors(grid, last);
    fresh -= last.length;
    minutes++;
  }
  return fresh === 0 ? minutes : -1;
}

function rotNeighbors(grid: number[][], last: number[][]): number[][] {
  const next: number[][] = [];
  for (const [row, column] of last) {
    for (const [dr, dc] of STEPS) {
      const r = row + dr;
      const c = column + dc;
      if (grid[r]?.[c] === FRESH) {
        grid[r][c] = ROTTEN; // mark it now, so that it's added only once
        next.push([r, c]);
      }
    }
  }
  return next;
}
