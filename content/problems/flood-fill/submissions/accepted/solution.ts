const STEPS = [[-1, 0], [1, 0], [0, -1], [0, 1]];

function floodFill(image: number[][], sr: number, sc: number, color: number): number[][] {
  const old = image[sr][sc];
  if (old === color) return image;
  image[sr][sc] = color;
  const waiting = [[sr, sc]];
  while (waiting.length > 0) {
    const [row, column] = waiting.pop()!;
    for (const [dr, dc] of STEPS) {
      const r = row + dr;
      const c = column + dc;
      const inside = r >= 0 && r < image.length && c >= 0 && c < image[0].length;
      if (inside && image[r][c] === old) {
        image[r][c] = color;
        waiting.push([r, c]);
      }
    }
  }
  return image;
}
