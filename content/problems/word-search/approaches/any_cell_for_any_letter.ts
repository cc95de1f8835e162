function exist(board: string[][], word: string): boolean {
  const cells: number[][] = [];
  for (let row = 0; row < board.length; row++) {
    for (let column = 0; column < board[row].length; column++) cells.push([row, column]);
  }
  const choice: number[][] = [];

  // Tries every cell for the next letter, and checks nothing until each letter has one.
  function choose(): boolean {
    if (choice.length === word.length) return isPathOfWord(board, word, choice);
    for (const cell of cells) {
      choice.push(cell);
      if (choose()) return true;
      choice.pop();
    }
    return false;
  }

  return choose();
}

function isPathOfWord(board: string[][], word: string, choice: number[][]): boolean {
  return (
    choice.every(([row, column], i) => board[row][column] === word[i]) &&
    choice.every((cell, i) => i === 0 || areAdjacent(choice[i - 1], cell)) &&
    new Set(choice).size === word.length
  );
}

function areAdjacent(a: number[], b: number[]): boolean {
  return Math.abs(a[0] - b[0]) + Math.abs(a[1] - b[1]) === 1;
}
