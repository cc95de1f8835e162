const NEIGHBORS = [[1, 3], [0, 2, 4], [1, 5], [0, 4], [1, 3, 5], [2, 4]];

function slidingPuzzle(board: number[][]): number {
  const start = board.flat().join("");
  const moves = new Map([[start, 0]]);
  const queue = [start];
  for (const state of queue) {
    if (state === "123450") return moves.get(state)!;
    const gap = state.indexOf("0");
    for (const cell of NEIGHBORS[gap]) {
      const tiles = [...state];
      tiles[gap] = tiles[cell];
      tiles[cell] = "0";
      const next = tiles.join("");
      if (!moves.has(next)) {
        moves.set(next, moves.get(state)! + 1);
        queue.push(next);
      }
    }
  }
  return -1;
}
