type Path = [number, number][];

function exist(board: string[][], word: string): boolean {
  // Build all paths of the word's length, and look at their letters only at the end.
  let paths: Path[] = [];
  for (let row = 0; row < board.length; row++) {
    for (let column = 0; column < board[row].length; column++) paths.push([[row, column]]);
  }
  for (let length = 1; length < word.length; length++) paths = extend(board, paths);
  return paths.some((path) => path.map(([row, column]) => board[row][column]).join("") === word);
}

// All paths that are one cell longer.
function extend(board: string[][], paths: Path[]): Path[] {
  const longer: Path[] = [];
  for (const path of paths) {
    const [row, column] = path.at(-1)!;
    const neighbors = [[row - 1, column], [row + 1, column], [row, column - 1], [row, column + 1]];
    for (const [r, c] of neighbors) {
      const inside = r >= 0 && r < board.length && c >= 0 && c < board[0].length;
      const isOnPath = path.some((cell) => cell[0] === r && cell[1] === c);
      if (inside && !isOnPath) longer.push([...path, [r, c]]);
    }
  }
  return longer;
}
