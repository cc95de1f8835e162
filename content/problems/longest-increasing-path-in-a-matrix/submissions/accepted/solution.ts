function longestIncreasingPath(matrix: number[][]): number {
  const lengths = matrix.map((row) => row.map(() => 0));

  // The longest path from a cell, or 0 if you can't step there from the previous value.
  function from(r: number, c: number, previous: number): number {
    const inside = r >= 0 && r < matrix.length && c >= 0 && c < matrix[r].length;
    if (!inside || matrix[r][c] <= previous) return 0;
    if (lengths[r][c] === 0) {
      const up = from(r - 1, c, matrix[r][c]);
      const down = from(r + 1, c, matrix[r][c]);
      const left = from(r, c - 1, matrix[r][c]);
      const right = from(r, c + 1, matrix[r][c]);
      lengths[r][c] = 1 + Math.max(up, down, left, right);
    }
    return lengths[r][c];
  }

  let longest = 0;
  for (let r = 0; r < matrix.length; r++) {
    for (let c = 0; c < matrix[r].length; c++) {
      longest = Math.max(longest, from(r, c, -1));
    }
  }
  return longest;
}
