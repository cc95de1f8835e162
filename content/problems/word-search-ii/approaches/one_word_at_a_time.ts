function findWords(board: string[][], words: string[]): string[] {
  // Whether a path from this cell spells the word from index i on.
  function spells(word: string, i: number, row: number, column: number): boolean {
    const inside = row >= 0 && row < board.length && column >= 0 && column < board[0].length;
    if (!inside || board[row][column] !== word[i]) return false;
    if (i === word.length - 1) return true;
    board[row][column] = " "; // so that the path can't use it again
    const found =
      spells(word, i + 1, row - 1, column) ||
      spells(word, i + 1, row + 1, column) ||
      spells(word, i + 1, row, column - 1) ||
      spells(word, i + 1, row, column + 1);
    board[row][column] = word[i];
    return found;
  }

  function exists(word: string): boolean {
    for (let row = 0; row < board.length; row++) {
      for (let column = 0; column < board[row].length; column++) {
        if (spells(word, 0, row, column)) return true;
      }
    }
    return false;
  }

  return words.filter(exists);
}
