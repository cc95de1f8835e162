function snakesAndLadders(board: number[][]): number {
  const last = board.length * board.length;
  const moves = new Array<number>(last + 1).fill(-1);
  moves[1] = 0;
  const queue = [1];
  for (const square of queue) {
    for (let next = Math.min(square + 6, last); next > square; next--) {
      const end = destination(board, next);
      if (moves[end] === -1) {
        moves[end] = moves[square] + 1;
        queue.push(end);
      }
    }
  }
  return moves[last];
}

function destination(board: number[][], square: number): number {
  const n = board.length;
  const row = Math.floor((square - 1) / n);
  const offset = (square - 1) % n;
  const column = row % 2 === 0 ? offset : n - 1 - offset;
  const jump = board[n - 1 - row][column];
  return jump === -1 ? square : jump;
}
