function minimumTotal(triangle: number[][]): number {
  const best = new Array<number>(triangle.length + 1).fill(0);
  for (let row = triangle.length - 1; row >= 0; row--) {
    for (let j = 0; j <= row; j++) best[j] = triangle[row][j] + Math.min(best[j], best[j + 1]);
  }
  return best[0];
}
