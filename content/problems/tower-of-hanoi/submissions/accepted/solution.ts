function towerMoves(crates: number, source: number, target: number): number[][] {
  const moves: number[][] = [];
  move(crates, source, target, moves);
  return moves;
}

function move(crates: number, source: number, target: number, moves: number[][]): void {
  if (crates === 0) return;
  const third = 6 - source - target;
  move(crates - 1, source, third, moves);
  moves.push([source, target]);
  move(crates - 1, third, target, moves);
}
