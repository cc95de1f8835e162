function gameOfLife(board: number[][]): void {
  for (let row = 0; row < board.length; row++) {
    for (let column = 0; column < board[row].length; column++) {
      const neighbors = liveNeighbors(board, row, column);
      if (neighbors === 3 || (neighbors === 2 && board[row][column] === 1)) {
        board[row][column] |= 2; // the second bit holds the next state
      }
    }
  }
  for (const cells of board) {
    for (let column = 0; column < cells.length; column++) cells[column] >>= 1;
  }
}

function liveNeighbors(board: number[][], row: number, column: number): number {
  let live = 0;
  for (let r = Math.max(0, row - 1); r < Math.min(board.length, row + 2); r++) {
    for (let c = Math.max(0, column - 1); c < Math.min(board[r].length, column + 2); c++) {
      live += board[r][c] & 1;
    }
  }
  return live - board[row][column];
}
