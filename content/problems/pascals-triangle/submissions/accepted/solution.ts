function generate(numRows: number): number[][] {
  const triangle: number[][] = [];
  for (let r = 0; r < numRows; r++) {
    const row = new Array<number>(r + 1).fill(1);
    for (let j = 1; j < r; j++) row[j] = triangle[r - 1][j - 1] + triangle[r - 1][j];
    triangle.push(row);
  }
  return triangle;
}
