const STEPS = [[-1, 0], [1, 0], [0, -1], [0, 1]];

function shortestBridge(grid: number[][]): number {
  const n = grid.length;
  const startRow = grid.findIndex((row) => row.includes(1));
  const startColumn = grid[startRow].indexOf(1);
  const seen = grid.map(() => new Array<boolean>(n).fill(false));
  seen[startRow][startColumn] = true;
  // Two arrays stand in for a deque: the cells in the back cost one more than those in the front.
  let front = [[startRow, startColumn]];
  for (let filled = 0; ; filled++) {
    const back: number[][] = [];
    while (front.length > 0) {
      const [row, column] = front.pop()!;
      for (const [dr, dc] of STEPS) {
        const r = row + dr;
        const c = column + dc;
        if (r < 0 || r >= n || c < 0 || c >= n || seen[r][c]) continue;
        seen[r][c] = true;
        if (grid[r][c] === 0) back.push([r, c]);
        else if (filled === 0) front.push([r, c]); // still on the first island
        else return filled;
      }
    }
    front = back;
  }
}
