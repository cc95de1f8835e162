function findWords(board: string[][], words: string[]): string[] {
  const longest = Math.max(...words.map((word) => word.length));
  const spelled = new Set<string>();

  function walk(row: number, column: number, letters: string): void {
    const inside = row >= 0 && row < board.length && column >= 0 && column < board[0].length;
    if (!inside || board[row][column] === " ") return;
    const letter = board[row][column];
    letters += letter;
    spelled.add(letters);
    if (letters.length === longest) return;
    board[row][column] = " "; // so that the path can't use it again
    walk(row - 1, column, letters);
    walk(row + 1, column, letters);
    walk(row, column - 1, letters);
    walk(row, column + 1, letters);
    board[row][column] = letter;
  }

  for (let row = 0; row < board.length; row++) {
    for (let column = 0; column < board[row].length; column++) walk(row, column, "");
  }
  return words.filter((word) => spelled.has(word));
}
