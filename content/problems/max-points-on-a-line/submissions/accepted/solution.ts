function maxPoints(points: number[][]): number {
  let best = 1;
  for (const [i, anchor] of points.entries()) {
    const counts = new Map<string, number>();
    for (let j = i + 1; j < points.length; j++) {
      const dx = points[j][0] - anchor[0];
      const dy = points[j][1] - anchor[1];
      const divisor = signedGcd(dx, dy);
      const direction = `${dx / divisor},${dy / divisor}`;
      const count = (counts.get(direction) ?? 0) + 1;
      counts.set(direction, count);
      best = Math.max(best, count + 1);
    }
  }
  return best;
}

// Negating both arguments negates the result, so opposite steps reduce to the same direction.
function signedGcd(a: number, b: number): number {
  return b === 0 ? a : signedGcd(b, a % b);
}
