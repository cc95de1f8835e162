const FAR = 1_000_000;

function updateMatrix(mat: number[][]): number[][] {
  const rows = mat.length;
  const columns = mat[0].length;
  for (let r = 0; r < rows; r++) {
    for (let c = 0; c < columns; c++) {
      const up = r > 0 ? mat[r - 1][c] : FAR;
      const left = c > 0 ? mat[r][c - 1] : FAR;
      mat[r][c] = mat[r][c] === 0 ? 0 : Math.min(up, left) + 1;
    }
  }
  for (let r = rows - 1; r >= 0; r--) {
    for (let c = columns - 1; c >= 0; c--) {
      const down = r + 1 < rows ? mat[r + 1][c] : FAR;
      const right = c + 1 < columns ? mat[r][c + 1] : FAR;
      mat[r][c] = Math.min(mat[r][c], down + 1, right + 1);
    }
  }
  return mat;
}
