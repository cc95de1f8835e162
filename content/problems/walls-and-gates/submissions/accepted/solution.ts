const EMPTY = 2 ** 31 - 1;
const STEPS = [[1, 0], [-1, 0], [0, 1], [0, -1]];

function wallsAndGates(rooms: number[][]): void {
  const queue: number[][] = [];
  for (let r = 0; r < rooms.length; r++) {
    for (let c = 0; c < rooms[r].length; c++) {
      if (rooms[r][c] === 0) queue.push([r, c]);
    }
  }
  for (const [row, column] of queue) {
    for (const [dr, dc] of STEPS) {
      const r = row + dr;
      const c = column + dc;
      if (rooms[r]?.[c] === EMPTY) {
        rooms[r][c] = rooms[row][column] + 1;
        queue.push([r, c]);
      }
    }
  }
}
